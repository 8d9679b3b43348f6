// Runs the dialog of templates/partials/header.html.
import { createSearch, stemsOf } from "./rank.js";

const MOST_RESULTS = 20;
const QUOTED_WORDS = 32;

const dialog = /** @type {HTMLDialogElement} */ (document.querySelector("#search-dialog"));
const field = /** @type {HTMLInputElement} */ (dialog.querySelector("input"));
const status = /** @type {HTMLElement} */ (dialog.querySelector("[role=status]"));
const list = /** @type {HTMLElement} */ (dialog.querySelector("ol"));
const root = new URL(dialog.dataset.root ?? "", location.href);
/** @type {ReturnType<typeof createSearch> | undefined} */
let search;

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag @param {(Node | string)[]} children
 */
function element(tag, ...children) {
  const made = document.createElement(tag);
  made.append(...children);
  return made;
}

/**
 * Quotes the line that has most words of the question, and marks them.
 * @param {string} text @param {string[]} stems
 */
function quote(text, stems) {
  const count = (/** @type {string} */ part) =>
    new Set(stemsOf(part).filter((stem) => stems.includes(stem))).size;
  const [line = ""] = text.split("\n").filter(Boolean).sort((a, b) => count(b) - count(a));
  const words = line.trim().split(/\s+/);
  const start = Math.max(0, Math.min(words.findIndex(count) - 8, words.length - QUOTED_WORDS));
  const end = start + QUOTED_WORDS;
  const marked = words.slice(start, end)
    .flatMap((word) => [count(word) ? element("mark", word) : word, " "]);
  return [start ? "… " : "", ...marked, end < words.length ? "…" : ""];
}

function showResults() {
  if (!search) return;
  const stems = stemsOf(field.value);
  const found = search(field.value).slice(0, MOST_RESULTS);
  list.replaceChildren(...found.map(({ address, page, title, text }) => {
    const heading = element("strong", address.includes("#") ? `${page} › ${title}` : page);
    const link = element("a", heading, ...quote(text, stems));
    link.href = new URL(address, root).href;
    return element("li", link);
  }));
  status.textContent = stems.length && !found.length ? "Nothing was found." : "";
  dialog.scrollTop = 0;
}

/** The sections are large, so a page loads them only for a search. */
function loadSections() {
  status.textContent = "Loading…";
  const script = element("script");
  script.src = new URL("assets/sections.js", root).href;
  script.onload = () => {
    search ??= createSearch(Reflect.get(globalThis, "manualSections"));
    showResults();
  };
  script.onerror = () => { status.textContent = "The search could not load its data."; };
  document.head.append(script);
}

function open() {
  dialog.showModal();
  field.select();
  if (!search) loadSections();
}

document.querySelector("#search-open")?.addEventListener("click", open);
document.addEventListener("keydown", (event) => {
  if (event.key !== "/") return;
  event.preventDefault();
  open();
});
field.addEventListener("input", showResults);
// A click on the backdrop has the dialog as its target. A link may stay on this page.
dialog.addEventListener("click", ({ target }) => {
  if (target === dialog || (target instanceof Element && target.closest("a"))) dialog.close();
});
dialog.addEventListener("keydown", (event) => {
  event.stopPropagation(); // single letters are shortcuts of the theme
  const stops = [field, ...list.querySelectorAll("a")];
  const at = stops.findIndex((stop) => stop === event.target);
  if (event.key === "ArrowDown") stops[at + 1]?.focus();
  else if (event.key === "ArrowUp") stops[at - 1]?.focus();
  else if (event.key === "Enter" && at === 0) stops[1]?.click();
  else return;
  event.preventDefault();
});
