// Changes keys. Nothing is overwritten that the user has not seen: if somebody else was faster, both
// changes are shown.

import { change } from "../frame/api.js";
import { askUser } from "../frame/dialog.js";
import { difference } from "../frame/difference.js";
import { at, button, element, report } from "../frame/dom.js";
import { Fault } from "../frame/http.js";
import { parameter } from "../frame/key.js";

/** @typedef {import("../frame/key.js").Blob} Blob */

/** The HTTP status for a deleted key whose lease has ended. */
const LEASE_ENDED = 410;

/** The words for the two kinds of conflict. */
const CHANGED = {
  what: "Somebody else has changed this key in the meantime, at revision ", insist: "Make my change anyway",
  giveUp: "Keep theirs", before: "You have seen", theirs: "Their change", yours: "Your change"
};
const NAME_TAKEN = {
  what: "A key with this name exists already. It was last written at revision ", insist: "Overwrite it",
  giveUp: "Keep the existing value", before: "Empty", theirs: "Existing value", yours: "Your value"
};

/** The key that was deleted last, and the revision before that. @type {{key: Blob, revision: number} | undefined} */
export let deleted;

/** Makes the page read a key and the tree again. @param {Blob} key */
export function announce(key) {
  window.dispatchEvent(new CustomEvent("changed", { detail: { key } }));
}

/**
 * Deletes or restores a key, unless somebody else has changed it.
 * @param {string} path
 * @param {Blob} key
 * @param {object} parameters
 * @param {number} modified the revision that the user has seen
 */
export async function save(path, key, parameters, modified) {
  let result;
  try {
    result = await change(path, { ...parameter("key", key), ...parameters, modified });
  } catch (error) {
    if (!(error instanceof Fault && error.status === LEASE_ENDED)) throw error;
    if (await askUser("Restore it without a lease?", [element("p", {}, error.message)], { accept: "Restore" })) {
      await save(path, key, { ...parameters, permanent: true }, modified);
    }
    return;
  }
  if (!result.done) {
    showConflict(result, () => save(path, key, parameters, result.current?.modified ?? 0), () => announce(key));
    return;
  }
  report("Done at revision " + result.revision + ".");
  // After a conflict, the deleted value is not the one that the page has shown.
  if (path === "keys/delete") deleted = { key, revision: result.revision - 1 };
  announce(key);
}

/**
 * Shows the other change and the user's, and asks what to do.
 * @param {any} result of the change that was not made
 * @param {() => unknown} insist
 * @param {() => unknown} giveUp
 * @param {{merge?: () => unknown, isNew?: boolean}} [options] `merge` is missing if the changes cannot be
 *   merged; `isNew` says that the user wanted to create the key
 */
export function showConflict(result, insist, giveUp, { merge, isNew = false } = {}) {
  const words = isNew ? NAME_TAKEN : CHANGED;
  const what = result.current ? words.what + result.current.modified : "Somebody else has deleted this key in the meantime";
  const place = at("conflict");
  place.replaceChildren(
    element("p", { class: "notice", "data-level": "concern", role: "alert" }, what + ". Nothing was changed."),
    element("p", { class: "buttons" }, ...(merge ? [button("Merge both in the editor", merge, { class: "main" })] : []),
      button(words.insist, insist, { class: "danger" }), button(words.giveUp, giveUp)),
    ...(result.theirs.length + result.yours.length === 0 ? [] : [
      difference(words.before, words.theirs, result.theirs),
      difference(words.before, words.yours, result.yours)]));
  place.hidden = false;
  place.scrollIntoView({ block: "nearest" });
}
