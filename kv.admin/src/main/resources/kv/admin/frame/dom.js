// Creates and changes elements. Text from users and from the cluster is only ever set as text, never
// as markup.

/** @typedef {string | number | Node} Content */

/** @param {string} id @returns {HTMLElement} */
export function at(id) {
  const found = document.getElementById(id);
  if (!found) throw new Error("the page has no element " + id);
  return found;
}

/** An input, select or textarea. @param {string} id */
export const input = id => /** @type {HTMLInputElement} */ (at(id));

/**
 * Creates an element.
 * @template {keyof HTMLElementTagNameMap} N
 * @param {N} name
 * @param {Record<string, string>} [attributes]
 * @param {Content[]} content
 * @returns {HTMLElementTagNameMap[N]}
 */
export function element(name, attributes = {}, ...content) {
  const made = document.createElement(name);
  for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, value);
  made.append(...content.map(part => typeof part === "number" ? String(part) : part));
  return made;
}

/**
 * Creates a button.
 * @param {string} label
 * @param {() => unknown} action may return a promise; its error is shown
 * @param {Record<string, string>} [attributes]
 */
export function button(label, action, attributes = {}) {
  const made = element("button", { type: "button", ...attributes }, label);
  made.addEventListener("click", () => run(made, action));
  return made;
}

/**
 * Runs an action and shows its error. The button cannot be used in the meantime.
 * @param {HTMLButtonElement | HTMLInputElement | null} control
 * @param {() => unknown} action
 */
export async function run(control, action) {
  const focused = document.activeElement === control;
  if (control) control.disabled = true;
  control?.setAttribute("aria-busy", "true");
  explain(undefined);
  try {
    await action();
  } catch (error) {
    explain(error);
  } finally {
    if (control) control.disabled = false;
    control?.removeAttribute("aria-busy");
    if (focused && document.activeElement === document.body) control?.focus();
  }
}

/**
 * Makes a form run an action instead of being sent.
 * @param {string} id
 * @param {() => unknown} action
 */
export function onSubmit(id, action) {
  const form = /** @type {HTMLFormElement} */ (at(id));
  form.addEventListener("submit", event => {
    event.preventDefault();
    run(/** @type {HTMLButtonElement | null} */ (event.submitter), action);
  });
}

/** Sets the text of an element, if it has changed. @param {string} id @param {string} text */
export function say(id, text) {
  const place = at(id);
  if (place.textContent !== text) place.textContent = text;
}

/** Replaces the content of an element, if it has changed. @param {string} id @param {Content[]} content */
export function fill(id, ...content) {
  const place = at(id);
  const next = element("div", {}, ...content);
  const same = place.childNodes.length === next.childNodes.length
    && [...place.childNodes].every((node, i) => node.isEqualNode(next.childNodes[i]));
  if (!same) place.replaceChildren(...next.childNodes);
}

/** Shows an error at the top of the page; undefined removes it. @param {unknown} error */
export function explain(error) {
  const place = at("fault");
  const appears = place.hidden && error !== undefined;
  place.hidden = error === undefined;
  place.textContent = error === undefined ? "" : error instanceof Error ? error.message : String(error);
  if (appears) place.scrollIntoView({ block: "nearest" });
}

const REPORT_MS = 10_000;
/** @type {number | undefined} */
let reporting;

/** Says for some seconds what was done. @param {string} sentence */
export function report(sentence) {
  say("done", sentence);
  clearTimeout(reporting);
  reporting = setTimeout(() => say("done", ""), REPORT_MS);
}
