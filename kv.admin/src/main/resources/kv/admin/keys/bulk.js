// Renames, copies and imports keys, each after a preview.

import { change } from "../frame/api.js";
import { askUser } from "../frame/dialog.js";
import { element } from "../frame/dom.js";
import { parameter, shown } from "../frame/key.js";
import { announce } from "./changes.js";
import { approve, showResult, whileShowing } from "./outcome.js";
import { toBase64 } from "./transfer.js";
import { separator, undoable } from "./undo.js";

/** @typedef {import("../frame/key.js").Blob} Blob */

/** The server has the same limit. */
const MAX_FILE_BYTES = 2 << 20;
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
  const result = await previewAndRun(verb, shown(name) + " to " + to.value,
    { ...parameter("prefix", name), to: to.value, single, separator: separator() });
  if (single && result?.wrote) announce(result.groups[0].first[0]);
}

export async function importFile() {
  const chooser = element("input", { type: "file", name: "file" });
  const permanent = element("input", { type: "checkbox", name: "permanent" });
  const applyTtl = element("input", { type: "checkbox", name: "applyTtl" });
  const encoding = element("select", { name: "encoding" },
    ...Object.entries(ENCODINGS).map(([value, text]) => element("option", { value }, text)));
  const accepted = await askUser("Import keys", [
    element("label", {}, "An export, or the output of get -w json, of up to 2 MiB", chooser),
    element("label", {}, "Keys and values", encoding),
    element("label", {}, permanent, "without leases, so that no key expires (--no-leases)"),
    element("label", {}, applyTtl, "a key with a field ttl expires after that time (--apply-ttl)")], { accept: "Preview", ready: () => chooser.value !== "" });
  const file = chooser.files?.[0];
  if (!accepted || !file) return;
  if (file.size > MAX_FILE_BYTES) throw new Error("The file is larger than 2 MiB. Use kvsh import.");
  await previewAndRun("Import", file.name, { file64: toBase64(new Uint8Array(await file.arrayBuffer())),
    permanent: permanent.checked, applyTtl: applyTtl.checked, encoding: encoding.value });
}

/**
 * @param {"Copy" | "Rename" | "Import"} verb also names the call
 * @param {string} subject @param {object} parameters
 * @returns {Promise<import("./outcome.js").Result | undefined>} undefined if the user cancels
 */
async function previewAndRun(verb, subject, parameters) {
  const title = verb + " " + subject;
  const call = (/** @type {string} */ state, /** @type {object} */ more) =>
    whileShowing(title + ": " + state, change("keys/" + verb.toLowerCase(), { ...parameters, ...more }));
  const plan = await call("making the preview", { preview: true });
  if (plan.groups.length === 0) throw new Error("There are no keys to " + verb.toLowerCase() + ".");
  const choice = await approve(verb, subject, plan);
  if (!choice) return undefined;
  const { result, offer } = await undoable(title, action => call("working", { ...choice, action }))
    .finally(() => window.dispatchEvent(new Event("folder")));
  showResult(title, result, verb === "Rename", offer);
  return result;
}
