// The editor of values. It always stores what its fields contain at that moment. An edit that is not
// saved stays as a draft while other keys are shown.

import { change } from "../frame/api.js";
import { askUser } from "../frame/dialog.js";
import { at, element, fill, input, onSubmit, report, say } from "../frame/dom.js";
import { count } from "../frame/format.js";
import { fragment, keyLink, parameter, shown } from "../frame/key.js";
import { announce, showConflict } from "./changes.js";
import { compact, indented, isJson, jsonError } from "./json.js";

/** @typedef {import("../frame/key.js").Blob} Blob */
/**
 * @typedef {object} Draft
 * @property {Blob} key
 * @property {any} base the value that the edit changes; empty for a new key
 * @property {string} text
 * @property {string} lease
 * @property {boolean} oneLine whether JSON is stored without blanks
 */

const CONFLICT_MARK = /^(<{7} yours|>{7} theirs)$/m;

/** By the fragments of their keys. In memory only, because values may be secret. @type {Map<string, Draft>} */
const drafts = new Map();
/** What the open editor shows. @type {Draft | undefined} */
let draft;

/** A text field would change carriage returns, and hide other control characters. @param {any} value */
export const isEditable = value => value.forms.Text !== undefined && !value.cut && !value.text.includes("\r");

/** @param {string} text */
const isOneLine = text => isJson(text) && compact(text) === text;

/** The text of a value in the editor. @param {any} value */
const textOf = ({ text = "" }) => isOneLine(text) ? indented(text) : text;

/** Opens the editor. @param {Blob} key @param {any} base the value; empty for a new key */
export function edit(key, base) {
  open({ key, base, text: textOf(base), lease: base.lease ?? "", oneLine: isOneLine(base.text ?? "") });
  input("edited").focus();
  input("edited").setSelectionRange(0, 0);
  input("edited").scrollTop = 0;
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
  input("edited").value = next.text;
  input("lease").value = next.lease;
  input("one-line").checked = next.oneLine;
  update();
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

/** Takes the fields into the draft. */
function update() {
  if (!draft) return;
  const { key, base } = draft;
  Object.assign(draft, { text: input("edited").value, lease: input("lease").value.trim(), oneLine: input("one-line").checked });
  if (draft.text === textOf(base) && draft.lease === (base.lease ?? "")) drafts.delete(fragment(key));
  else drafts.set(fragment(key), draft);
  at("layout").hidden = !isJson(draft.text);
  say("objection", objection(draft));
  listDrafts();
}

function listDrafts() {
  const others = [...drafts.values()].filter(other => other !== draft);
  fill("drafts", ...others.length === 0 ? [] : ["Not saved yet:", ...others.flatMap(other => [" ", keyLink(other.key)])]);
}

/** What is wrong with the text; empty if nothing is. @param {Draft} edited */
function objection({ base, text }) {
  if (CONFLICT_MARK.test(text)) return "The text still has the marks of a conflict.";
  const error = isJson(base.text ?? "") || /^\s*(\{\s*"|\[\s*["{])/.test(text) ? jsonError(text) : "";
  return error && "This is not JSON: " + error;
}

/** Asks before a broken text is stored. @param {Draft} edited */
async function accepted(edited) {
  let reason = objection(edited);
  if (reason === "" && edited.base.forms?.YAML && !edited.base.forms.JSON) {
    const { error } = await change("keys/check-yaml", { value: edited.text });
    if (error) reason = "This is not YAML: " + error;
  }
  return reason === "" || askUser("Save it anyway?", [element("pre", {}, reason)], { accept: "Save anyway", danger: true });
}

/** @param {number} [modified] the revision to overwrite, if it is not that of the draft's base */
async function store(modified) {
  const edited = draft;
  if (!edited || !await accepted(edited)) return;
  const { key, text, lease, base } = edited;
  const result = await change("keys/save", { ...parameter("key", key), lease, modified: modified ?? base.modified ?? 0,
    value: edited.oneLine && isJson(text) ? compact(text) : text });
  if (result.done) {
    report("Done at revision " + result.revision + ".");
    forget(key);
  } else if (edited === draft) {
    const { current } = result;
    showConflict(result, () => store(current?.modified ?? 0), () => forget(key),
      current && isEditable(current) ? () => merge(edited, current) : undefined);
  } else {
    throw new Error("Somebody else has changed " + shown(key) + ", so it was not saved.");
  }
}

/** Brings the other change into the draft. @param {Draft} edited @param {any} current */
async function merge(edited, current) {
  const { base } = edited;
  const { text, conflicts } = await change("keys/merge", { base: textOf(base), yours: edited.text, theirs: textOf(current) });
  if (edited !== draft) return;
  open({ ...edited, base: current, text, lease: edited.lease === (base.lease ?? "") ? current.lease : edited.lease });
  report(conflicts === 0 ? "The editor has both changes. Check and save them."
    : "Both have changed the same lines at " + count(conflicts, "place") + ". Choose between the marks, then save.");
  input("edited").focus();
}

onSubmit("editor", () => store());
at("editor").addEventListener("input", update);
at("cancel").addEventListener("click", () => draft && forget(draft.key));
at("indent").addEventListener("click", () => {
  input("edited").value = indented(input("edited").value);
  update();
});
window.addEventListener("beforeunload", event => drafts.size > 0 && event.preventDefault());
