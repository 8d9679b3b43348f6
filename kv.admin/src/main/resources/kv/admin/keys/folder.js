// What can be done with all keys of a folder.

import { ask, change, changeIfConfirmed } from "../frame/api.js";
import { markBlanks } from "../frame/blanks.js";
import { askUser, offer } from "../frame/dialog.js";
import { button, element, fill, report } from "../frame/dom.js";
import { count } from "../frame/format.js";
import { urlOf } from "../frame/http.js";
import { fragment, parameter, shown } from "../frame/key.js";
import { mayWrite } from "../frame/rights.js";
import { createKey } from "./editor.js";

/** @typedef {import("../frame/key.js").Blob} Blob */

/** @param {Blob} folder */
export async function offerActions(folder) {
  const link = (/** @type {string} */ label, /** @type {string} */ href) => element("a", { class: "button", href }, label);
  const download = link("Export to a file", urlOf("keys/export", parameter("prefix", folder)));
  download.download = "";
  offer(shown(folder), [
    link("History and undo", "history" + fragment(folder)), link("Space", "space" + fragment(folder)), download,
    button("Copy to another folder", () => copy(folder), { class: "writes" }),
    ...await mayWrite(folder) ? [
      button("New key in it", () => createKey(folder.text ?? ""), { class: "writes" }),
      button("Delete its keys", () => deleteAll(folder), { class: "danger writes" })] : []]);
}

/** @param {Blob} folder */
async function copy(folder) {
  const to = element("input", { name: "to", value: folder.text ?? "", autocomplete: "off", spellcheck: "false", autofocus: "" });
  if (!await askUser("Copy " + shown(folder), [element("label", {}, "The copies begin with", to),
    element("p", { class: "quiet" }, "Keys that exist there keep their values.")],
  { accept: "Copy", ready: () => to.value !== "" && to.value !== folder.text })) return;
  const { created, kept } = await change("keys/copy", { ...parameter("prefix", folder), to: to.value });
  report("Copied " + count(created, "key") + "." + (kept > 0 ? " Not replaced: " + count(kept, "key") + " with other values." : ""));
  window.dispatchEvent(new Event("folder"));
}

/** Deletes all keys with a prefix after a confirmation, and offers to undo that. @param {Blob} prefix */
export async function deleteAll(prefix) {
  const { revision } = await ask("keys/count", parameter("prefix", prefix));
  const done = await changeIfConfirmed("keys/delete-all", { ...parameter("prefix", prefix), revision });
  if (!done) return;
  report("Deleted " + count(done.deleted, "key") + ".");
  fill("undo", "The keys of ", markBlanks(shown(prefix)), " were deleted at revision " + done.revision + ". ",
    element("a", { href: `history?from=${done.revision - 1}&to=${done.revision}` + fragment(prefix) }, "Undo it"));
  window.dispatchEvent(new Event("folder"));
}
