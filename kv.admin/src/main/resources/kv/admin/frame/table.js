// Fills tables. On a phone, each row becomes a card with the titles of the columns.

import { element } from "./dom.js";

/** @typedef {import("./dom.js").Content} Content */

/**
 * @template T
 * @typedef {object} Column
 * @property {string} title
 * @property {(item: T) => Content | Content[]} cell
 * @property {string} [help] explains the title
 * @property {string} [type] the class of the cells, such as "number"
 */

/**
 * Shows items as the rows of a table. Rows that have not changed stay, and the focus stays in the row
 * of the same item, so that a table can be updated while it is used.
 * @template T
 * @param {HTMLElement} table
 * @param {Column<T>[]} columns the first one is the header of the row
 * @param {T[]} items
 * @param {{key: (item: T) => string, none: string}} options `none` is shown without items
 */
export function drawTable(table, columns, items, { key, none }) {
  if (!table.firstElementChild) {
    table.classList.add("cards");
    table.append(head(columns), element("tbody"));
  }
  const body = /** @type {HTMLElement} */ (table.querySelector("tbody"));
  const focus = focused(body);
  const rows = items.map(item => row(columns, item, key(item)));
  if (rows.length === 0) {
    rows.push(element("tr", {}, element("td", { class: "empty", colspan: String(columns.length) }, none)));
  }
  rows.forEach((next, i) => {
    const old = body.children[i];
    if (!old) body.append(next);
    else update(old, next);
  });
  while (body.children.length > rows.length) body.lastElementChild?.remove();
  if (focus) restore(body, focus);
}

/**
 * Replaces only the cells that differ, so that a click is not lost and a running action stays visible.
 * @param {Element} old @param {HTMLElement} next
 */
function update(old, next) {
  if (old.getAttribute("data-key") !== next.getAttribute("data-key")) {
    old.replaceWith(next);
    return;
  }
  [...next.children].forEach((cell, i) => {
    const shown = old.children[i];
    const busy = shown.querySelector("[aria-busy]") && shown.textContent === cell.textContent;
    if (!busy && !shown.isEqualNode(cell)) shown.replaceWith(cell);
  });
}

/** @template T @param {Column<T>[]} columns */
function head(columns) {
  return element("thead", {}, element("tr", {}, ...columns.map(column =>
    element("th", { scope: "col", class: column.type ?? "" },
      column.help ? element("abbr", { title: column.help }, column.title) : column.title))));
}

/** @template T @param {Column<T>[]} columns @param {T} item @param {string} key */
function row(columns, item, key) {
  return element("tr", { "data-key": key }, ...columns.map((column, i) => {
    const content = element("div", {}, ...[column.cell(item)].flat());
    const attributes = { "data-label": column.title, class: column.type ?? "" };
    return i === 0 ? element("th", { scope: "row", ...attributes }, content)
      : element("td", attributes, content);
  }));
}

const CONTROLS = "a, button, input, select";

/** The row and the number of the focused control. @param {HTMLElement} body */
function focused(body) {
  const control = document.activeElement;
  const place = control?.closest("tr");
  return control && place && body.contains(place)
    ? { key: place.dataset.key, index: [...place.querySelectorAll(CONTROLS)].indexOf(control) } : null;
}

/** @param {HTMLElement} body @param {{key: string | undefined, index: number}} focus */
function restore(body, focus) {
  if (body.contains(document.activeElement)) return;
  const place = [...body.children].find(child =>
    /** @type {HTMLElement} */ (child).dataset.key === focus.key);
  const control = /** @type {HTMLElement | undefined} */ (place?.querySelectorAll(CONTROLS)[focus.index]);
  control?.focus();
}
