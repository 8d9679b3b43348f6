// Renames, copies and imports keys, each after a preview.

import { change, query } from "../frame/api.js";
import { askUser } from "../frame/dialog.js";
import { element } from "../frame/dom.js";
import { Fault } from "../frame/http.js";
import { fromFragment, parameter, same, shown } from "../frame/key.js";
import { announce } from "./changes.js";
import { approve, joined, showResult, whileShowing } from "./outcome.js";
import { partsOf } from "./parts.js";
import { toBase64 } from "./transfer.js";
import { separator, undoable } from "./undo.js";

/** @typedef {import("../frame/key.js").Blob} Blob */
/** @typedef {import("./outcome.js").Result} Result */
/** @typedef {(parameters: {preview?: boolean}) => Promise<Result>} Call makes a change or its preview */

/** With the flags of kvsh, which the server's errors name. */
const ENCODINGS = { "": "detect the encoding", text: "both are text (--base64=false)",
  base64_values: "values are base64 (--base64-values)", base64: "both are base64 (--base64)" };

/** @param {Blob} name @param {boolean} single whether it is a key, and not a folder */
export const copyKeys = (name, single) => toNewName("Copy", name, single);

/** @type {typeof copyKeys} */
export const renameKeys = (name, single) => toNewName("Rename", name, single);

/** @param {"Copy" | "Rename"} verb @param {Blob} name @param {boolean} single */
async function toNewName(verb, name, single) {
  const to = element("input", { name: "to", value: name.text ?? "", autocomplete: "off", spellcheck: "false", autofocus: "" });
  if (!await askUser(verb + " " + shown(name), [element("label", {}, single ? "New name" : "New name of the folder", to)],
    { accept: "Preview", ready: () => to.value !== "" && to.value !== name.text })) return;
  const parameters = { ...parameter("prefix", name), to: to.value, single, separator: separator() };
  /** @type {Result | undefined} */
  const result = await previewAndRun(verb, shown(name) + " to " + to.value,
    more => (more.preview ? query : change)("keys/" + verb.toLowerCase(), { ...parameters, ...more }),
    () => single && result?.wrote && same(fromFragment(), result.groups[0].first[0]) && announce(name));
  if (single && result?.wrote) announce(result.groups[0].first[0]);
}

export async function importFile() {
  const chooser = element("input", { type: "file", name: "file" });
  const permanent = element("input", { type: "checkbox", name: "permanent" });
  const applyTtl = element("input", { type: "checkbox", name: "applyTtl" });
  const encoding = element("select", { name: "encoding" },
    ...Object.entries(ENCODINGS).map(([value, text]) => element("option", { value }, text)));
  const accepted = await askUser("Import keys", [
    element("label", {}, "An export, or up to 3 MB of the output of get -w json", chooser),
    element("label", {}, "Keys and values", encoding),
    element("label", {}, permanent, "without leases, so that no key expires (--no-leases)"),
    element("label", {}, applyTtl, "a key with a field ttl expires after that time (--apply-ttl)")], { accept: "Preview", ready: () => chooser.value !== "" });
  const file = chooser.files?.[0];
  if (!accepted || !file) return;
  const parts = await whileShowing("Reading " + file.name, partsOf(file));
  const flags = { permanent: permanent.checked, applyTtl: applyTtl.checked, encoding: encoding.value };
  await previewAndRun("Import", file.name, more => importParts(parts, { ...flags, ...more }));
}

/** The preview reads all parts, so a damaged file is refused before any write. @param {import("./parts.js").Part[]} parts @param {{preview?: boolean}} parameters */
async function importParts(parts, parameters) {
  /** @type {Result[]} */
  const results = [];
  for (const { bytes, firstLine } of parts) {
    try {
      results.push(await (parameters.preview ? query : change)("keys/import", { file64: toBase64(bytes), ...parameters }));
    } catch (error) {
      if (!(error instanceof Fault)) throw error;
      if (firstLine > 1 && error.message.includes("(line ")) error.message += " That line is counted from about line " + firstLine + " of the file.";
      if (results.some(result => result.wrote)) error.message += " The import of the whole file stopped halfway. To continue, import it again.";
      throw error;
    }
  }
  return results.reduce(joined);
}

/**
 * @param {string} verb @param {string} subject @param {Call} send
 * @param {() => unknown} [onUndone] called after an undo has changed keys
 * @returns {Promise<Result | undefined>} undefined if the user cancels
 */
async function previewAndRun(verb, subject, send, onUndone) {
  const title = verb + " " + subject;
  const call = (/** @type {string} */ state, /** @type {object} */ more) => whileShowing(title + ": " + state, send(more));
  const plan = await call("making the preview", { preview: true });
  if (plan.groups.length === 0) throw new Error("There are no keys to " + verb.toLowerCase() + ".");
  const choice = await approve(verb, subject, plan);
  if (!choice) return undefined;
  const { result, offer } = await undoable(title, action => call("working", { ...choice, action }), onUndone)
    .finally(() => window.dispatchEvent(new Event("folder")));
  showResult(title, result, verb === "Rename", offer);
  return result;
}
