// Shows one key: its value in several forms, and what can be done with it. The controls stay the same
// elements, so that a newer value takes neither the focus nor a click.

import { query } from "../frame/api.js";
import { markBlanks } from "../frame/blanks.js";
import { at, button, explain, fill, run, say } from "../frame/dom.js";
import { bytes } from "../frame/format.js";
import { isDenied, isTemporary } from "../frame/http.js";
import { parameter, same, shown } from "../frame/key.js";
import { markWritable } from "../frame/rights.js";
import { copyKeys, renameKeys } from "./bulk.js";
import { deleted, save } from "./changes.js";
import { coloured } from "./colours.js";
import { sayOfExpiry, showExpiry } from "./countdown.js";
import { closeEditor, edit, editedRevision, focusText, isEditable, resume } from "./editor.js";
import { expiresWith } from "./expiry.js";
import { clearHistory, showHistory } from "./past.js";
import { consistency, poll, read } from "./read.js";
import { copy, saveAsFile, withWholeText } from "./transfer.js";

/** @typedef {import("../frame/key.js").Blob} Blob */
/**
 * @typedef {object} View each of its values is an empty object if there is no such key
 * @property {Blob} key
 * @property {any} latest the newest value that the page has read
 * @property {any} seen the newest one that it has shown. A change replaces no other without asking
 * @property {any} value the one that it shows: `seen`, an earlier one, or a revealed one
 * @property {number} [checkedAt] the revision at which `latest` was still current
 * @property {boolean} [denied] whether the user has lost the right to read it
 */

const CHOOSE = "Choose a key to see its value and its history.";
const STRUCTURED = ["Kubernetes", "JSON", "YAML"];

/** The form that the user has chosen last, such as "JSON". */
let form = "";
/** Counts the keys shown. The response for an earlier one is ignored. */
let turn = 0;
/** Missing while a key is being read. @type {View | undefined} */
let view;
/** The key to show when the cluster responds again. @type {Blob | undefined} */
let awaited;

/** @param {Blob} key */
export async function showKey(key) {
  const mine = ++turn;
  view = awaited = undefined;
  fill("placeholder", markBlanks("Reading " + shown(key) + " …"));
  let value;
  try {
    if (key.text !== "") value = await read("keys/value", parameter("key", key));
  } catch (error) {
    if (mine === turn && isTemporary(error)) awaited = key;
    throw error;
  } finally {
    if (mine === turn) open(key, value);
  }
}

/** @param {Blob} key @param {any} value undefined if none was read */
function open(key, value) {
  say("placeholder", CHOOSE);
  at("entry").hidden = !value;
  sayOfExpiry("");
  closeEditor();
  clearHistory();
  if (!value) return;
  const mine = begin(key, value);
  resume(key);
  showHistory({ key, latest: () => mine.latest, show: earlier => choose(mine, earlier) });
}

/** Opens the editor for a key that the user takes to be new. @param {Blob} key */
export function showNewKey(key) {
  turn++;
  awaited = undefined;
  clearHistory();
  begin(key, {});
  at("entry").hidden = false;
  say("facts", "A new key");
  if (!resume(key)) edit(key, {});
}

/** @param {Blob} key @param {any} value */
function begin(key, value) {
  view = { key, latest: value, seen: value, value };
  fill("key", markBlanks(shown(key)));
  say("newer", "");
  at("watch").setAttribute("href", "watch?" + new URLSearchParams(parameter("key", key)));
  markWritable(at("entry"), key);
  draw(view);
  return view;
}

/** Shows a value that the user has asked for. @param {View} mine @param {any} value */
function choose(mine, value) {
  if (mine !== view) return;
  closeEditor();
  const isLatest = value.modified === mine.latest.modified;
  if (isLatest) mine.seen = mine.latest;
  mine.value = isLatest && value.masked === mine.latest.masked ? mine.latest : value;
  draw(mine);
  showNewer(mine);
}

/** @type {import("./live.js").Update} */
export async function updateKey(revision) {
  if (awaited) await showKey(awaited).then(() => explain(undefined));
  const mine = view;
  if (!mine || mine.denied) return;
  if (mine.checkedAt !== revision) await readLatest(mine);
  if (mine !== view) return;
  mine.checkedAt = revision;
  const hadFocus = document.activeElement?.matches("#entry :not([aria-busy])");
  if (mine.seen.modified !== mine.latest.modified && !isInUse(mine)) {
    mine.value = mine.seen = mine.latest;
    draw(mine);
  }
  showNewer(mine);
  drawExpiry(mine);
  // Not to another button, which a key press that is under way would use.
  if (hadFocus) restoreFocus(["key"]);
}

/** A value may be large, so it is read only if it has changed. @param {View} mine */
async function readLatest(mine) {
  const key = parameter("key", mine.key);
  try {
    const { modified } = await poll("keys/revision", key);
    if (modified !== mine.latest.modified) mine.latest = await poll("keys/value", key);
  } catch (error) {
    if (!isDenied(error)) throw error;
    mine.denied = true;
    if (mine === view) clearHistory();
  }
}

/** Whether the user edits, selects or decides on the value, or has asked for this very one. @param {View} mine */
function isInUse({ value, seen }) {
  const selection = getSelection();
  return value !== seen || !at("editor").hidden || !at("conflict").hidden
    || selection?.type === "Range" && selection.containsNode(at("value"), true);
}

/** Says why the page does not show the newest value. @param {View} mine */
function showNewer({ seen, latest, denied }) {
  const written = seen.modified === undefined ? "A key with this name exists." : "This key has a newer value.";
  const what = latest.modified === undefined ? "This key has been deleted." : written;
  // After a save or a merge, the editor is ahead of the page.
  const isEdited = latest.modified !== undefined && latest.modified === editedRevision();
  if (denied) say("newer", "Not live: your user may not read this key.");
  else if (seen.modified === latest.modified || isEdited || !at("conflict").hidden) say("newer", "");
  else if (!at("editor").hidden) say("newer", what + " Your text stays, and Save shows both changes first.");
  else fill("newer", what + " ", button("Show the change", () => act(null, showLatest)));
}

/** @param {View} mine */
const showLatest = mine => choose(mine, mine.latest);

/** @param {View} mine */
function draw(mine) {
  const { value, seen } = mine;
  const missing = value.modified === undefined;
  say("facts", missing ? "There is no such key." : [
    value.modified === seen.modified ? "" : "An earlier value", bytes(value.bytes), "version " + value.version,
    "created at revision " + value.created, "changed at " + value.modified
  ].filter(Boolean).join(" · "));
  at("value").hidden = missing;
  drawExpiry(mine);
  drawForms(value);
  drawActions(mine);
}

/** Follows the newest lease, also while an older value is in use. For an earlier value, says what its restore would do. @param {View} mine */
function drawExpiry({ value, seen, latest }) {
  const exists = latest.modified !== undefined;
  if (value.modified === seen.modified && exists) showExpiry(latest.lease);
  else if (value.modified === seen.modified || value.modified === undefined) sayOfExpiry("");
  else if (exists) sayOfExpiry("A restore changes only the value: the key " + expiresWith(latest.lease) + ", as it does now.");
  else sayOfExpiry("If it is restored, the key " + expiresWith(value.lease) + ".");
}

/** @param {any} value */
function drawForms({ forms = {}, masked }) {
  const names = Object.keys(forms);
  const chosen = names.includes(form) ? form : names[0];
  const text = masked ? "•••••••• hidden" : forms[chosen] ?? "";
  fill("value", ...STRUCTURED.includes(chosen) ? coloured(text) : [text]);
  const tabs = at("forms");
  if (tabs.textContent !== names.join("")) {
    tabs.replaceChildren(...names.map(name => button(name, () => {
      form = name;
      if (view) drawForms(view.value);
    })));
  }
  for (const tab of tabs.children) tab.setAttribute("aria-pressed", String(tab.textContent === chosen));
}

/** @param {View} mine */
function drawActions({ key, value, seen }) {
  const exists = value.modified !== undefined;
  const current = exists && value.modified === seen.modified;
  const readable = exists && !value.masked;
  const earlier = exists && !current;
  const offered = {
    reveal: value.masked, edit: current, restore: earlier, back: earlier, copy: readable, download: readable, watch: current,
    rename: current, duplicate: current, delete: current, undelete: !exists && deleted && same(key, deleted.key), create: !exists
  };
  for (const [id, isOffered] of Object.entries(offered)) at(id).hidden = !isOffered;
  const refused = at("edit").toggleAttribute("disabled", !exists || !isEditable(value));
  at("edit").title = refused ? value.editRisk ?? "Only visible text of up to 2 MiB can be edited here." : "";
}

/** @param {Element} control */
const isUsable = control => control.checkVisibility() && !control.matches("body, :disabled");

/** If the control with the focus has gone, gives it to the first of these that is there. @param {string[]} [ids] */
export function restoreFocus(ids = ["undelete", "edit", "key"]) {
  if (!isUsable(document.activeElement ?? document.body)) ids.map(at).find(isUsable)?.focus({ preventScroll: true });
}

/** @param {HTMLButtonElement | null} control @param {(mine: View) => unknown} action */
async function act(control, action) {
  await run(control, () => view && action(view));
  // After a change there is no view, and the focus is restored when the key is shown again.
  if (view) restoreFocus();
}

/** @param {View} mine */
async function startEditing(mine) {
  if (resume(mine.key)) {
    focusText();
    return;
  }
  const value = await withWholeText(mine.key, mine.value);
  if (mine === view) edit(mine.key, value);
}

/** By the ids of their buttons. @type {Record<string, (mine: View) => unknown>} */
const ACTIONS = {
  reveal: async mine => choose(mine,
    await query("keys/reveal", { ...parameter("key", mine.key), revision: mine.value.modified, ...consistency() })),
  edit: startEditing,
  rename: ({ key }) => renameKeys(key, true),
  duplicate: ({ key }) => copyKeys(key, true),
  restore: ({ key, value, seen }) => save("keys/restore", key, { revision: value.modified }, seen, value.lease),
  back: showLatest,
  copy: ({ key, value }) => copy(key, value),
  download: ({ key, value }) => saveAsFile(key, value),
  delete: ({ key, seen }) => save("keys/delete", key, {}, seen),
  undelete: ({ key }) => save("keys/restore", key, { revision: deleted?.revision, deletion: deleted && deleted.revision + 1 }, {}),
  create: ({ key }) => edit(key, {})
};

for (const [id, action] of Object.entries(ACTIONS)) {
  const control = /** @type {HTMLButtonElement} */ (at(id));
  control.addEventListener("click", () => act(control, action));
}
