// Shows two texts side by side. Removed lines are on the left, added ones on the right.

import { markBlanks } from "./blanks.js";
import { element } from "./dom.js";

/** @typedef {{kind: "same" | "removed" | "added", text: string}} Line */
/** @typedef {{title: string, lines: Line[]}} Part */

/**
 * @param {string} left title of the first text
 * @param {string} right title of the second text
 * @param {Part[]} parts
 */
export function difference(left, right, parts) {
  const body = element("tbody", {}, ...parts.flatMap(part => [
    element("tr", { class: "title" }, element("td", { colspan: "2" }, part.title)),
    ...pairs(part.lines).map(([removed, added]) => element("tr", {}, cell(removed), cell(added)))]));
  if (parts.length === 0) {
    body.append(element("tr", {}, element("td", { colspan: "2", class: "empty" }, "no difference in the value")));
  }
  return element("table", { class: "difference" }, element("thead", {}, element("tr", {},
    element("th", { scope: "col" }, markBlanks(left)), element("th", { scope: "col" }, right))), body);
}

/** @param {Line | undefined} line */
function cell(line) {
  if (!line) return element("td");
  const mark = { same: "", removed: "− ", added: "+ " }[line.kind];
  return element("td", { class: line.kind }, mark + line.text);
}

/** Puts removed lines next to the added ones that replace them. @param {Line[]} lines */
function pairs(lines) {
  /** @type {[Line | undefined, Line | undefined][]} */
  const rows = [];
  /** @type {Line[]} */
  let removed = [];
  /** @type {Line[]} */
  let added = [];
  const flush = () => {
    for (let i = 0; i < Math.max(removed.length, added.length); i++) rows.push([removed[i], added[i]]);
    removed = [];
    added = [];
  };
  for (const line of lines) {
    if (line.kind === "removed") removed.push(line);
    else if (line.kind === "added") added.push(line);
    else {
      flush();
      rows.push([line, line]);
    }
  }
  flush();
  return rows;
}
