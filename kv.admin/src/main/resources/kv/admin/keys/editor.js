// The editor of values. It always stores what its fields contain at that moment. An edit that is not
// saved stays as a draft while other keys are shown.

import { change } from "../frame/api.js";
import { askUser } from "../frame/dialog.js";
import { at, element, fill, input, onSubmit, report, say } from "../frame/dom.js";
import { count } from "../frame/format.js";
import { request, urlOf } from "../frame/http.js";
import { fragment, keyLink, parameter, shown } from "../frame/key.js";
import { announce, showConflict } from "./changes.js";
import { focusText, getText, openText, replaceText } from "./code.js";
import { compact, indented, isJson } from "./json.js";
import { checkSyntax, showReport } from "./syntax.js";
import { withWholeText } from "./transfer.js";

/** @typedef {import("../frame/key.js").Blob} Blob */
/**
 * @typedef {object} Draft
 * @property {Blob} key
 * @property {any} base the value that the edit changes; empty for a new key
 * @property {string} baseText the text of `base` in the editor
 * @property {string} text
 * @property {string} lease
 * @property {boolean} oneLine whether JSON is stored without blanks
 */

const MAX_EDITED_BYTES = 2 << 20;
const TYPING_MS = 500;

/** By the fragments of their keys. In memory only, because values may be secret. @type {Map<string, Draft>} */
const drafts = new Map();
/** What the open editor shows. @type {Draft | undefined} */
let draft;
/** The timer of the next check. @type {number | undefined} */
let typing;

/** @param {any} value */
export const isEditable = value => !value.masked && !value.editRisk && value.bytes <= MAX_EDITED_BYTES;

/** @param {string} text */
const isOneLine = text => isJson(text) && compact(text) === text;

/** The text of a value in the editor. It must still fit into a request. @param {any} value */
function textOf({ text = "" }) {
  const readable = isOneLine(text) ? indented(text) : text;
  return readable.length <= MAX_EDITED_BYTES ? readable : text;
}

/** Opens the editor. @param {Blob} key @param {any} base the whole value; empty for a new key */
export function edit(key, base) {
  const text = textOf(base);
  open({ key, base, baseText: text, text, lease: base.lease ?? "", oneLine: isOneLine(base.text ?? "") });
  focusText();
}

/** Asks for the name of a key, and makes the page open the editor for it. @param {string} beginning */
export async function createKey(beginning) {
  const name = element("input", { name: "key", value: beginning, autocomplete: "off", spellcheck: "false", autofocus: "" });
  if (!await askUser("New key", [element("label", {}, "Key", name)],
    { accept: "Continue", ready: () => name.value !== "" })) return;
  window.dispatchEvent(new CustomEvent("create", { detail: { key: { text: name.value } } }));
}

/** Opens the draft of a key, if there is one. @param {Blob} key */
export function resume(key) {
  const kept = drafts.get(fragment(key));
  if (kept) open(kept);
  return kept !== undefined;
}

/** @param {Draft} next */
function open(next) {
  draft = next;
  at("value").hidden = at("actions").hidden = at("forms").hidden = at("conflict").hidden = true;
  at("editor").hidden = false;
  openText(next.text, onTyping);
  say("objection", "");
  input("lease").value = next.lease;
  input("one-line").checked = next.oneLine;
  update();
  checkInBackground();
}

function onTyping() {
  update();
  clearTimeout(typing);
  typing = setTimeout(checkInBackground, TYPING_MS);
}

/** Never opens the login, and ignores failures: Save checks again, and reports them. */
async function checkInBackground() {
  const edited = draft;
  if (!edited) return;
  const { text } = edited;
  const found = await checkSyntax(edited, (path, body) => request(urlOf(path), body)).catch(() => undefined);
  if (!found || edited !== draft || text !== edited.text) return;
  showReport(text === "" ? { syntax: found.syntax } : found);
}

/** Closes the editor. Its draft stays. */
export function closeEditor() {
  draft = undefined;
  at("editor").hidden = at("conflict").hidden = true;
  at("value").hidden = at("actions").hidden = at("forms").hidden = false;
  listDrafts();
}

/** @param {Blob} key */
function forget(key) {
  drafts.delete(fragment(key));
  announce(key);
}

/** @param {Draft} edited */
const isChanged = ({ text, baseText, lease, base }) => text !== baseText || lease !== (base.lease ?? "");

/** The revision of the value that the open editor changes. @returns {number | undefined} */
export const editedRevision = () => draft?.base.modified;

/** It is kept even if it equals its base, which the save replaces. @type {Draft | undefined} */
let beingSaved;

/** Takes the fields into the draft. */
function update() {
  if (!draft) return;
  Object.assign(draft, { text: getText(), lease: input("lease").value.trim(), oneLine: input("one-line").checked });
  if (isChanged(draft) || draft === beingSaved) drafts.set(fragment(draft.key), draft);
  else drafts.delete(fragment(draft.key));
  at("indent").hidden = at("layout").hidden = !isJson(draft.text);
  listDrafts();
}

function listDrafts() {
  const others = [...drafts.values()].filter(other => other !== draft);
  fill("drafts", ...others.length === 0 ? [] : ["Not saved yet:", ...others.flatMap(other => [" ", keyLink(other.key)])]);
}

/** Asks before a broken text is stored. @param {Draft} edited */
async function accepted(edited) {
  const { text } = edited;
  const { error } = await checkSyntax(edited, change);
  // The user has typed on during the check.
  if (text !== edited.text) return accepted(edited);
  return !error || askUser("Save it anyway?", [element("p", {}, error)], { accept: "Save anyway", danger: true });
}

/** @param {number} [modified] the revision to overwrite, if it is not that of the draft's base */
async function store(modified) {
  const edited = draft;
  if (!edited || !await accepted(edited)) return;
  const { key, text, lease, base } = edited;
  const value = edited.oneLine && isJson(text) ? compact(text) : text;
  const expected = modified ?? base.modified ?? 0;
  beingSaved = edited;
  const result = await change("keys/save", { ...parameter("key", key), lease, modified: expected, value })
    .finally(() => { if (beingSaved === edited) beingSaved = undefined; });
  if (result.done) {
    onSaved(Object.assign(edited, { base: { text: value, lease, modified: result.revision }, baseText: text }));
  } else if (edited === draft) {
    const { current } = result;
    showConflict(result, () => store(current?.modified ?? 0), () => forget(key),
      { merge: current && isEditable(current) ? () => merge(edited, current) : undefined, isNew: expected === 0 });
  } else {
    throw new Error("Somebody else has changed " + shown(key) + ", so it was not saved.");
  }
}

/** Closes the editor, unless the user has typed on during the save. @param {Draft} edited its base is what was saved */
function onSaved(edited) {
  const id = fragment(edited.key);
  if (edited === draft) {
    at("conflict").hidden = true;
    update();
  } else if (drafts.get(id) === edited && !isChanged(edited)) {
    drafts.delete(id);
  }
  report("Done at revision " + edited.base.modified + "." + (drafts.has(id) ? " What you have typed since is not saved yet." : ""));
  const isEditing = draft && (draft !== edited || drafts.has(id));
  if (isEditing) listDrafts();
  else announce(edited.key);
}

/** Brings the other change into the draft. @param {Draft} edited @param {any} newer @returns {Promise<void>} */
async function merge(edited, newer) {
  const { key, base } = edited;
  const current = await withWholeText(key, newer);
  const theirs = textOf(current);
  const yours = edited.text;
  const { text, conflicts } = await change("keys/merge", { base: edited.baseText, yours, theirs });
  if (edited !== draft) return;
  if (yours !== edited.text) {
    // The user has typed on during the merge.
    await merge(edited, newer);
    return;
  }
  open({ ...edited, base: current, baseText: theirs, text, lease: edited.lease === (base.lease ?? "") ? current.lease : edited.lease });
  report(conflicts === 0 ? "The editor has both changes. Check and save them."
    : "Both have changed the same lines at " + count(conflicts, "place") + ". Choose between the marks, then save.");
  focusText();
}

onSubmit("editor", () => store());
for (const id of ["lease", "one-line"]) at(id).addEventListener("input", update);
at("cancel").addEventListener("click", () => draft && forget(draft.key));
at("indent").addEventListener("click", () => replaceText(indented(getText())));
window.addEventListener("beforeunload", event => drafts.size > 0 && event.preventDefault());
