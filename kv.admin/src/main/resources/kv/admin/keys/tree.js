// The keys as a tree. A folder is read when it is opened, and counted when it is visible, so that a
// large cluster does not slow the page.

import { at, button, element, explain, input } from "../frame/dom.js";
import { number } from "../frame/format.js";
import { fragment, fromFragment, parameter, same, shown } from "../frame/key.js";
import { offerActions } from "./folder.js";
import { read } from "./read.js";

/** @typedef {import("../frame/key.js").Blob} Blob */
/** @typedef {{name: Blob, folder: boolean}} Entry */

/** The names of the open folders, which stay open when the tree is read again. @type {Set<string>} */
const open = new Set();
/** Counts the readings. The response to an earlier one is ignored. */
let turn = 0;

const separator = () => input("separator").value || "/";

const visible = new IntersectionObserver(changes => {
  for (const { isIntersecting, target } of changes) {
    if (isIntersecting) {
      visible.unobserve(target);
      waiting.push(/** @type {HTMLElement} */ (target));
      countNext();
    }
  }
});
/** Folders to count, one after another. @type {HTMLElement[]} */
const waiting = [];
let counting = false;

async function countNext() {
  if (counting) return;
  counting = true;
  for (let place = waiting.shift(); place; place = waiting.shift()) {
    const prefix = { text: place.dataset.text, base64: place.dataset.base64 };
    if (!place.isConnected) continue;
    try {
      place.textContent = number((await read("keys/count", parameter("prefix", prefix))).count);
    } catch {
      place.textContent = "?";
    }
  }
  counting = false;
}

/** Reads the tree again. @param {Blob} prefix the beginning of all keys */
export async function drawTree(prefix) {
  const mine = ++turn;
  const lines = await branch(prefix, {});
  if (mine !== turn) return;
  at("names").replaceChildren(...lines.length > 0 ? lines
    : [element("li", { class: "empty" }, "There are no such keys.")]);
}

/** @param {Blob} prefix @param {Record<string, string>} after @returns {Promise<HTMLElement[]>} */
async function branch(prefix, after) {
  const level = await read("keys/level", { ...parameter("prefix", prefix), separator: separator(), ...after });
  /** @type {HTMLElement[]} */
  const lines = level.entries.map((/** @type {Entry} */ entry) =>
    entry.folder ? folder(entry.name, prefix) : leaf(entry.name, prefix));
  if (level.next) {
    const more = element("li");
    more.append(button("Show more", async () => extend(more, await branch(prefix, parameter("after", level.next)))));
    lines.push(more);
  }
  return lines;
}

/** The part of a name after the folder that contains it. @param {Blob} name @param {Blob} prefix */
function ending(name, prefix) {
  const end = prefix.text?.lastIndexOf(separator()) ?? -1;
  return name.text !== undefined && prefix.text !== undefined && name.text !== prefix.text
    ? shown({ text: name.text.slice(end < 0 ? 0 : end + separator().length) }) : shown(name);
}

/** @param {Blob} name @param {Blob} prefix */
function leaf(name, prefix) {
  return element("li", {}, element("a", {
    href: fragment(name), ...(same(name, fromFragment()) && { "aria-current": "true" })
  }, ending(name, prefix)));
}

/** @param {Blob} name @param {Blob} prefix */
function folder(name, prefix) {
  const count = element("span", { class: "count", title: "number of keys" });
  if (name.text === undefined) count.dataset.base64 = name.base64;
  else count.dataset.text = name.text;
  const children = element("ul", {}, element("li", { class: "empty" }, "loading"));
  const details = element("details", {}, element("summary", {}, ending(name, prefix), " ", count), children);
  details.addEventListener("toggle", async () => {
    if (!details.open) {
      open.delete(shown(name));
      return;
    }
    open.add(shown(name));
    try {
      children.replaceChildren(...await branch(name, {}));
    } catch (error) {
      explain(error);
    }
  });
  details.open = open.has(shown(name));
  visible.observe(count);
  return element("li", {}, details,
    button("⋯", () => offerActions(name), { class: "actions", "aria-label": "Actions for " + shown(name) }));
}

/** Opens the folders that contain a key. @param {Blob} key */
export function openTo(key) {
  const text = key.text ?? "";
  for (let end = text.indexOf(separator(), 1); end >= 0; end = text.indexOf(separator(), end + 1)) {
    open.add(text.slice(0, end + separator().length));
  }
}

/** Marks the key that is shown. @param {Blob} key */
export function markCurrent(key) {
  for (const link of at("names").querySelectorAll("a")) {
    if (link.getAttribute("href") === fragment(key)) link.setAttribute("aria-current", "true");
    else link.removeAttribute("aria-current");
  }
}

/** Finds keys that contain a text. @param {Blob} prefix @param {string} text @param {boolean} values */
export async function drawMatches(prefix, text, values) {
  const mine = ++turn;
  const lines = await matches(prefix, text, values, {}, 0);
  if (mine === turn) at("names").replaceChildren(...lines);
}

/**
 * @param {Blob} prefix @param {string} text @param {boolean} values
 * @param {Record<string, string>} after @param {number} before the number of keys searched earlier
 * @returns {Promise<HTMLElement[]>}
 */
async function matches(prefix, text, values, after, before) {
  const found = await read("keys/search", { ...parameter("prefix", prefix), text, values, ...after });
  const searched = before + found.searched;
  const lines = found.keys.map((/** @type {Blob} */ key) => leaf(key, {}));
  const end = element("li", { class: "empty" }, number(searched) + " keys searched ");
  if (found.next) {
    end.append(button("Search on", async () =>
      extend(end, await matches(prefix, text, values, parameter("after", found.next), searched))));
  }
  return [...lines, end];
}

const STOPS = "a, summary, button:not(.actions)";

/** Replaces the line with a button by further lines, which get the focus. @param {HTMLElement} end @param {HTMLElement[]} lines */
function extend(end, lines) {
  end.replaceWith(...lines);
  /** @type {HTMLElement | null | undefined} */ (lines[0]?.querySelector(STOPS))?.focus();
}

// The arrow keys move through the visible lines, and open and close folders.
at("names").addEventListener("keydown", event => {
  if (!event.key.startsWith("Arrow") || event.altKey || event.metaKey) return;
  event.preventDefault();
  const line = /** @type {HTMLElement} */ (event.target);
  if (event.key === "ArrowRight") {
    line.closest("details")?.toggleAttribute("open", true);
  } else if (event.key === "ArrowLeft") {
    const around = line.closest("details[open]");
    around?.querySelector("summary")?.focus();
    around?.removeAttribute("open");
  } else {
    const lines = /** @type {HTMLElement[]} */ ([...at("names").querySelectorAll(STOPS)]).filter(one => one.checkVisibility());
    lines[lines.indexOf(line) + (event.key === "ArrowDown" ? 1 : -1)]?.focus();
  }
});
