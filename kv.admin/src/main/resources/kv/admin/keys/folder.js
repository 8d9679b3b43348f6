// What can be done with all keys of a folder.

import { ask, changeIfConfirmed } from "../frame/api.js";
import { offer } from "../frame/dialog.js";
import { button, report } from "../frame/dom.js";
import { count } from "../frame/format.js";
import { parameter, shown } from "../frame/key.js";
import { mayWrite } from "../frame/rights.js";
import { createKey } from "./editor.js";

/** @typedef {import("../frame/key.js").Blob} Blob */

/** @param {Blob} folder */
export async function offerActions(folder) {
  const writes = await mayWrite(folder);
  offer(shown(folder), [
    ...writes ? [
      button("New key in it", () => createKey(folder.text ?? ""), { class: "writes" }),
      button("Delete its keys", () => deleteAll(folder), { class: "danger writes" })] : []]);
}

/** Deletes all keys with a prefix, after a confirmation. @param {Blob} prefix */
export async function deleteAll(prefix) {
  const { revision } = await ask("keys/count", parameter("prefix", prefix));
  const done = await changeIfConfirmed("keys/delete-all", { ...parameter("prefix", prefix), revision });
  if (!done) return;
  report("Deleted " + count(done.deleted, "key") + ".");
  window.dispatchEvent(new Event("folder"));
}
