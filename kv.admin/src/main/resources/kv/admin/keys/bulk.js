// Renames, copies and imports keys, each after a preview.

import { change } from "../frame/api.js";
import { askUser } from "../frame/dialog.js";
import { element } from "../frame/dom.js";
import { parameter, shown } from "../frame/key.js";
import { announce } from "./changes.js";
import { approve, showNotice, showResult } from "./outcome.js";
import { toBase64 } from "./transfer.js";

/** @typedef {import("../frame/key.js").Blob} Blob */

/** The server has the same limit. */
const MAX_FILE_BYTES = 2 << 20;

/** @param {Blob} name @param {boolean} single whether it is a key, and not a folder */
export const copyKeys = (name, single) => toNewName("Copy", name, single);

/** @type {typeof copyKeys} */
export const renameKeys = (name, single) => toNewName("Rename", name, single);

/** @param {"Copy" | "Rename"} verb @param {Blob} name @param {boolean} single */
async function toNewName(verb, name, single) {
  const to = element("input", { name: "to", value: name.text ?? "", autocomplete: "off", spellcheck: "false", autofocus: "" });
  if (!await askUser(verb + " " + shown(name), [element("label", {}, single ? "New name" : "The new names begin with", to)],
    { accept: "Preview", ready: () => to.value !== "" && to.value !== name.text })) return;
  await transfer(verb, name, { text: to.value }, single);
}

/** @param {"Copy" | "Rename"} verb @param {Blob} from @param {Blob} to @param {boolean} single @returns {Promise<void>} */
async function transfer(verb, from, to, single) {
  // A folder that has moved up into its parent cannot move back, because a tree cannot move into itself.
  const renameBack = single || !bytesOf(from).startsWith(bytesOf(to)) ? () => transfer(verb, to, from, single) : undefined;
  const rename = verb === "Rename" ? { oldName: from, renameBack } : undefined;
  const result = await previewAndRun(verb, shown(from) + " to " + shown(to),
    { ...parameter("prefix", from), ...parameter("to", to), single }, rename);
  if (single && result?.undo) announce(to);
}

/** The name as a string with one character for each byte. @param {Blob} name */
const bytesOf = name => atob(name.base64 ?? toBase64(new TextEncoder().encode(name.text)));

export async function importFile() {
  const chooser = element("input", { type: "file", name: "file" });
  const permanent = element("input", { type: "checkbox", name: "permanent" });
  const accepted = await askUser("Import keys", [
    element("label", {}, "An export, or the output of get -w json, of up to 2 MiB", chooser),
    element("label", {}, permanent, "without leases, so that no key expires")], { accept: "Preview", ready: () => chooser.value !== "" });
  const file = chooser.files?.[0];
  if (!accepted || !file) return;
  if (file.size > MAX_FILE_BYTES) throw new Error("The file is larger than 2 MiB. Use kvsh import.");
  await previewAndRun("Import", file.name, { file64: toBase64(new Uint8Array(await file.arrayBuffer())), permanent: permanent.checked });
}

/**
 * @param {"Copy" | "Rename" | "Import"} verb also names the call
 * @param {string} subject @param {object} parameters @param {import("./outcome.js").Rename} [rename]
 * @returns {Promise<import("./outcome.js").Result | undefined>} undefined if the user cancels
 */
async function previewAndRun(verb, subject, parameters, rename) {
  const title = verb + " " + subject;
  const call = (/** @type {string} */ state, /** @type {object} */ more) => {
    showNotice(title + ": " + state + " …");
    return change("keys/" + verb.toLowerCase(), { ...parameters, ...more }).finally(showNotice);
  };
  const plan = await call("making the preview", { preview: true });
  if (plan.groups.length === 0) throw new Error("There are no keys to " + verb.toLowerCase() + ".");
  const choice = await approve(verb, subject, plan);
  if (!choice) return undefined;
  // A change that fails halfway has written keys too.
  const result = await call("working", choice).finally(() => window.dispatchEvent(new Event("folder")));
  showResult(title, result, rename);
  return result;
}
