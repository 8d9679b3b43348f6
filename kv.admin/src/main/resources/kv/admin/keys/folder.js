// What can be done with all keys of a folder.

import { ask, changeIfConfirmed, downloadAfterLogin } from "../frame/api.js";
import { markBlanks } from "../frame/blanks.js";
import { offer } from "../frame/dialog.js";
import { button, element, report } from "../frame/dom.js";
import { count } from "../frame/format.js";
import { urlOf } from "../frame/http.js";
import { fragment, parameter, shown } from "../frame/key.js";
import { mayWrite } from "../frame/rights.js";
import { copyKeys, renameKeys } from "./bulk.js";
import { createKey } from "./editor.js";
import { showNotice } from "./outcome.js";
import { undoable } from "./undo.js";

/** @typedef {import("../frame/key.js").Blob} Blob */

/** @param {Blob} folder */
export async function offerActions(folder) {
  const link = (/** @type {string} */ label, /** @type {string} */ href) => element("a", { class: "button", href }, label);
  const download = link("Export to a file", urlOf("keys/export", parameter("prefix", folder)));
  download.download = "";
  downloadAfterLogin(download);
  offer(shown(folder), [
    link("History and undo", "history" + fragment(folder)), link("Space", "space" + fragment(folder)), download,
    button("Copy to another folder", () => copyKeys(folder, false), { class: "writes" }),
    ...await mayWrite(folder) ? [
      button("Rename the folder", () => renameKeys(folder, false), { class: "writes" }),
      button("New key in it", () => createKey(folder.text ?? ""), { class: "writes" }),
      button("Delete its keys", () => deleteAll(folder), { class: "danger writes" })] : []]);
}

/** Deletes all keys with a prefix after a confirmation, and offers to undo that. @param {Blob} prefix */
export async function deleteAll(prefix) {
  const { revision } = await ask("keys/count", parameter("prefix", prefix));
  const { result: done, offer: undo } = await undoable("Delete " + shown(prefix),
    action => changeIfConfirmed("keys/delete-all", { ...parameter("prefix", prefix), revision, action }));
  if (!done) return;
  report("Deleted " + count(done.deleted, "key") + ".");
  showNotice("The keys of ", markBlanks(shown(prefix)), " were deleted at revision " + done.revision + ".", undo);
  window.dispatchEvent(new Event("folder"));
}
