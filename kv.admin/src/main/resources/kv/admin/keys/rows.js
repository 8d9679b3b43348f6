// The rows of the tree, and the keyboard in it. Exactly one row is a stop of the Tab key.

import { at, element } from "../frame/dom.js";

/** @typedef {{id: string, create: () => HTMLElement}} Row `create` makes its `li`, unless the list has one with this id */

const ITEM = "[role=treeitem]";
const tree = at("names");

/** The part of a row that takes the focus. @param {Element | null | undefined} row */
const itemOf = row => /** @type {HTMLElement | null | undefined} */ (row?.querySelector(ITEM));

/** @param {HTMLElement} item @param {HTMLElement[]} rest the list of a folder */
export function createRow(item, ...rest) {
  item.setAttribute("role", "treeitem");
  item.tabIndex = -1;
  return element("li", { role: "none" }, item, ...rest);
}

/** A row that only says something. @param {string} text @returns {Row} */
export const note = text => ({ id: text, create: () => createRow(element("div", { class: "empty" }, text)) });

/**
 * Makes a list show these rows. Those that it has stay in place, and with them the focus and the scroll position.
 * @param {HTMLElement} list
 * @param {Row[]} rows
 */
export function drawRows(list, rows) {
  const focused = [...list.children].findIndex(row => row.contains(document.activeElement));
  const ids = new Set(rows.map(row => row.id));
  for (const old of [...list.children]) {
    if (!ids.has(old.getAttribute("data-id") ?? "")) old.remove();
  }
  rows.forEach(({ id, create }, i) => {
    if (list.children[i]?.getAttribute("data-id") === id) return;
    const row = create();
    row.dataset.id = id;
    list.insertBefore(row, list.children[i] ?? null);
  });
  if (focused >= 0 && !list.contains(document.activeElement)) {
    itemOf(list.children[focused] ?? list.lastElementChild)?.focus({ preventScroll: true });
  }
  chooseTabStop();
}

/** Tab enters the tree at the key that is shown, or else where it was left. */
export function chooseTabStop() {
  const old = tree.querySelector("[tabindex='0']");
  const next = document.activeElement?.closest(ITEM) ?? tree.querySelector("[aria-current]") ?? old ?? itemOf(tree);
  if (next === old) return;
  old?.setAttribute("tabindex", "-1");
  next?.setAttribute("tabindex", "0");
}

/** Whether a part of an element is in the scrolled area of the tree. @param {Element} part */
export function isInView(part) {
  const { top, bottom } = part.getBoundingClientRect();
  const area = tree.getBoundingClientRect();
  return part.isConnected && bottom > area.top && top < area.bottom;
}

const items = () => /** @type {HTMLElement[]} */ ([...tree.querySelectorAll(ITEM)]);

/** @param {HTMLElement} item @param {number} distance */
function move(item, distance) {
  const all = items();
  all[all.indexOf(item) + distance]?.focus();
}

/** @type {Record<string, (item: HTMLElement) => void>} */
const KEYS = {
  "ArrowDown": item => move(item, 1),
  "ArrowUp": item => move(item, -1),
  "ArrowRight": item => item.ariaExpanded === "false" ? item.click() : itemOf(item.nextElementSibling)?.focus(),
  "ArrowLeft": item => item.ariaExpanded === "true" ? item.click() : itemOf(item.closest("ul")?.closest("li"))?.focus(),
  "Home": () => items()[0].focus(),
  "End": () => items().at(-1)?.focus(),
  "Enter": item => item.click(),
  " ": item => item.click(),
  "Shift+Enter": item => item.querySelector("button")?.click()
};

tree.addEventListener("focusin", chooseTabStop);
tree.addEventListener("keydown", event => {
  const action = KEYS[(event.shiftKey ? "Shift+" : "") + event.key];
  const item = /** @type {HTMLElement} */ (event.target).closest(ITEM);
  if (!action || !item || event.altKey || event.ctrlKey || event.metaKey) return;
  event.preventDefault();
  action(/** @type {HTMLElement} */ (item));
});
