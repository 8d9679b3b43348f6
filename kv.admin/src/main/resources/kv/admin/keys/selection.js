// Selects keys and folders in the tree or among the matches, to export or delete them together. The
// selection lasts while folders close and searches change.

import { ask, changeIfConfirmed, downloadByPost } from "../frame/api.js";
import { at, element, run, say } from "../frame/dom.js";
import { count } from "../frame/format.js";
import { parameter } from "../frame/key.js";
import { showNotice } from "./outcome.js";
import { saveBytes } from "./transfer.js";
import { undoable } from "./undo.js";

const tree = at("names");
/** The items of the parameter "selection", each as JSON. @type {Set<string>} */
const selected = new Set();

const isSelecting = () => !at("selection").hidden;
const items = () => [...tree.querySelectorAll("[data-selects]")];
const selection = () => [...selected].map(json => JSON.parse(json));

/** @param {Element} item */
const idOf = item => item.getAttribute("data-selects") ?? "";

/** Gives an item of the tree its check box. @param {HTMLElement} item @param {import("../frame/key.js").Blob} name @param {boolean} folder */
export function selectable(item, name, folder) {
  item.dataset.selects = JSON.stringify({ ...parameter("key", name), folder });
  item.prepend(element("span", { class: "box" }));
  mark(item);
  return item;
}

/** @param {Element} item */
function mark(item) {
  item.ariaChecked = isSelecting() ? String(selected.has(idOf(item))) : null;
}

function draw() {
  items().forEach(mark);
  const folderCount = selection().filter(item => item.folder).length;
  say("selected", count(selected.size - folderCount, "key") + " and " + count(folderCount, "folder") + " selected");
  for (const id of ["export-selection", "delete-selection"]) at(id).toggleAttribute("disabled", selected.size === 0);
}

/** @param {boolean} on */
function setSelecting(on) {
  selected.clear();
  at("selection").hidden = !on;
  at("select").ariaPressed = tree.ariaMultiSelectable = String(on);
  draw();
}

/** Takes the event away from the row, which would open. @param {Event} event */
function toggle(event) {
  const item = /** @type {Element} */ (event.target).closest("[data-selects]");
  if (!item || !isSelecting()) return;
  event.preventDefault();
  event.stopPropagation();
  if (!selected.delete(idOf(item))) selected.add(idOf(item));
  draw();
}

/** Leaves out open folders, which may have more keys than they list. */
function selectListed() {
  for (const item of items().filter(one => one.ariaExpanded !== "true")) selected.add(idOf(item));
  draw();
}

async function exportSelection() {
  saveBytes("keys.json", await downloadByPost("keys/export-selection", { selection: selection() }));
}

async function deleteSelection() {
  const { revision } = await ask("keys/revision");
  const { result: done, offer } = await undoable("Delete the selection",
    action => changeIfConfirmed("keys/delete-selection", { selection: selection(), revision, action }));
  if (!done) return;
  setSelecting(false);
  at("select").focus();
  showNotice("Deleted " + count(done.deleted, "key") + ".", offer);
  window.dispatchEvent(new Event("folder"));
}

tree.addEventListener("click", event => /** @type {Element} */ (event.target).matches(".box") && toggle(event), { capture: true });
tree.addEventListener("keydown", event => event.key === " " && toggle(event), { capture: true });
at("select").addEventListener("click", () => setSelecting(!isSelecting()));
at("select-listed").addEventListener("click", selectListed);
at("export-selection").addEventListener("click", () => run(null, exportSelection));
at("delete-selection").addEventListener("click", () => run(null, deleteSelection));
