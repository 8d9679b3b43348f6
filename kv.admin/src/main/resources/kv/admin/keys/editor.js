// The editor of values. It always stores what its fields contain at that moment. An edit that is not
// saved stays as a draft while other keys are shown.

import { query } from "../frame/api.js";
import { askUser } from "../frame/dialog.js";
import { at, element, fill, input, onSubmit, report, say } from "../frame/dom.js";
import { count } from "../frame/format.js";
import { isTemporary } from "../frame/http.js";
import { fragment, keyLink, shown } from "../frame/key.js";
import { announce, showConflict, whoHasChanged, write } from "./changes.js";
import { CodeField } from "./code.js";
import { createExpiryFields, expiryParameters, KEEP } from "./expiry.js";
import { compact, indented, isJson } from "./json.js";
import { checkInBackground, checkSyntax, TYPING_MS } from "./syntax.js";
import { withWholeText } from "./transfer.js";

/** @typedef {import("../frame/key.js").Blob} Blob */
/**
 * @typedef {object} Draft
 * @property {Blob} key
 * @property {any} base the value that the edit changes; empty for a new key
 * @property {string} baseText the text of `base` in the editor
 * @property {string} text
 * @property {import("./expiry.js").Expiry} expiry
 * @property {boolean} oneLine whether JSON is stored without blanks
 * @property {string} [unanswered] the value of the last save, if its outcome is unknown
 */

const MAX_EDITED_BYTES = 2 << 20;

const field = new CodeField(at("edited"), "editor-keys objection");
const expiryFields = createExpiryFields();
at("editor").prepend(expiryFields.row);

export const focusText = () => field.focus();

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
  open({ key, base, baseText: text, text, expiry: KEEP, oneLine: isOneLine(base.text ?? "") });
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
  field.open(next.text, onTyping);
  say("objection", "");
  expiryFields.set(next.expiry);
  input("one-line").checked = next.oneLine;
  update();
  check();
}

function onTyping() {
  update();
  clearTimeout(typing);
  typing = setTimeout(check, TYPING_MS);
}

/** Save checks again, and reports failures. */
function check() {
  const edited = draft;
  if (edited) checkInBackground(edited, field, "objection", () => edited === draft);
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
const isChanged = ({ text, baseText, expiry }) => text !== baseText || expiry.kind !== "keep";

/** The revision of the value that the open editor changes. @returns {number | undefined} */
export const editedRevision = () => draft?.base.modified;

/** It is kept even if it equals its base, which the save replaces. @type {Draft | undefined} */
let beingSaved;

/** Takes the fields into the draft. */
function update() {
  if (!draft) return;
  Object.assign(draft, { text: field.text, expiry: expiryFields.get(), oneLine: input("one-line").checked });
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
  const { error } = await checkSyntax(edited, query);
  // The user has typed on during the check.
  if (text !== edited.text) return accepted(edited);
  return !error || askUser("Save it anyway?", [element("p", {}, error)], { accept: "Save anyway", danger: true });
}

/**
 * Sends a draft. A lease that the user has not touched is not sent, so it stays as it is by then.
 * @param {Draft} edited @param {any} replaced the value to overwrite; empty if there is none
 */
async function send(edited, replaced) {
  const { key, text, expiry, base } = edited;
  const value = edited.oneLine && isJson(text) ? compact(text) : text;
  // A key that was deleted during the edit returns with its lease, so that it does not outlive its owner.
  const leased = expiry.kind === "keep" && !replaced.modified && base.lease ? { lease: base.lease } : expiryParameters(expiry);
  beingSaved = edited;
  try {
    const result = await write("keys/save", key, { ...leased, value, modified: replaced.modified ?? 0 });
    if (result.done) rebase(edited, { text: value, lease: result.lease ?? leased.lease ?? replaced.lease, modified: result.revision }, text, expiry);
    return result;
  } catch (error) {
    if (isTemporary(error)) edited.unanswered = value;
    throw error;
  } finally {
    if (beingSaved === edited) beingSaved = undefined;
  }
}

/** Makes what was saved the base of a draft. @param {Draft} edited @param {any} base @param {string} baseText @param {Draft["expiry"]} expiry */
function rebase(edited, base, baseText, expiry) {
  Object.assign(edited, { base, baseText, unanswered: undefined });
  if (edited.expiry.kind !== expiry.kind || edited.expiry.text !== expiry.text) return;
  edited.expiry = KEEP;
  if (edited === draft) expiryFields.set(KEEP);
}

/** Whether a value is that of a save whose response was lost. @param {Draft} edited @param {any} current */
async function isOwn({ key, unanswered }, current) {
  return unanswered !== undefined && current?.text !== undefined && (await withWholeText(key, current)).text === unanswered;
}

/** @param {any} [replaced] the value to overwrite, if it is not the draft's base; empty if there is none */
async function store(replaced) {
  const edited = draft;
  if (!edited || !await accepted(edited)) return;
  const { key } = edited;
  const seen = replaced ?? edited.base;
  const result = await send(edited, seen);
  const { current } = result;
  if (result.done) onSaved(edited);
  else if (await isOwn(edited, current)) await continueFrom(edited, current);
  else if (edited === draft) {
    showConflict(key, result, { insist: () => store(current ?? {}), giveUp: () => forget(key), seen, keepsLease: edited.expiry.kind === "keep",
      merge: current && isEditable(current) ? () => merge(edited, current) : undefined, isNew: !seen.modified });
  } else {
    throw new Error(shown(key) + " was not saved. " + whoHasChanged(key) + " has changed it.");
  }
}

/** Goes on from the user's own save, of which the page had not heard. @param {Draft} edited @param {any} current */
async function continueFrom(edited, current) {
  const { text, oneLine, unanswered = "" } = edited;
  const isSame = unanswered === (oneLine && isJson(text) ? compact(text) : text);
  rebase(edited, { ...current, text: unanswered, cut: false }, isSame ? text : unanswered, KEEP);
  if (!isChanged(edited)) onSaved(edited);
  else if (edited === draft) await store();
  else listDrafts();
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
  const current = await withWholeText(edited.key, newer);
  const theirs = textOf(current);
  const yours = edited.text;
  const { text, conflicts } = await query("keys/merge", { base: edited.baseText, yours, theirs });
  if (edited !== draft) return;
  if (yours !== edited.text) {
    // The user has typed on during the merge.
    await merge(edited, newer);
    return;
  }
  open({ ...edited, base: current, baseText: theirs, text });
  report(conflicts === 0 ? "The editor has both changes. Check and save them."
    : "Both have changed the same lines at " + count(conflicts, "place") + ". Choose between the marks, then save.");
  focusText();
}

onSubmit("editor", () => store());
for (const place of [expiryFields.row, at("one-line")]) place.addEventListener("input", update);
at("find").addEventListener("click", () => field.findAndReplace());
at("cancel").addEventListener("click", () => draft && forget(draft.key));
at("indent").addEventListener("click", () => field.replace(indented(field.text)));
window.addEventListener("beforeunload", event => drafts.size > 0 && event.preventDefault());
