// Changes keys. Nothing is overwritten that the user has not seen: if somebody else was faster, both
// changes are shown.

import { change } from "../frame/api.js";
import { askUser } from "../frame/dialog.js";
import { difference } from "../frame/difference.js";
import { at, button, element, report } from "../frame/dom.js";
import { Fault, isTemporary } from "../frame/http.js";
import { fragment, parameter } from "../frame/key.js";
import { expiresWith } from "./expiry.js";

/** @typedef {import("../frame/key.js").Blob} Blob */

/** The HTTP status for a deleted key whose lease has ended. */
const LEASE_ENDED = 410;

/** The words for the two kinds of conflict. */
const CHANGED = {
  insist: "Make my change anyway",
  giveUp: "Keep theirs", before: "You have seen", theirs: "Their change", yours: "Your change"
};
const NAME_TAKEN = {
  insist: "Overwrite it",
  giveUp: "Keep the existing value", before: "Empty", theirs: "Existing value", yours: "Your value"
};

/** The key that was deleted last, and the revision before that. @type {{key: Blob, revision: number} | undefined} */
export let deleted;

/** The fragments of the keys that have a change with an unknown outcome. @type {Set<string>} */
const unanswered = new Set();

/** The subject of a sentence about a conflict. @param {Blob} key */
export const whoHasChanged = key => unanswered.has(fragment(key)) ? "Your own request whose response was lost, or another client," : "Somebody else";

/** Sends a change of a key. @param {string} path @param {Blob} key @param {object} parameters */
export async function write(path, key, parameters) {
  try {
    const result = await change(path, { ...parameter("key", key), ...parameters });
    if (result.done) unanswered.delete(fragment(key));
    return result;
  } catch (error) {
    if (isTemporary(error)) unanswered.add(fragment(key));
    throw error;
  }
}

/** Makes the page read a key and the tree again. @param {Blob} key */
export function announce(key) {
  window.dispatchEvent(new CustomEvent("changed", { detail: { key } }));
}

/**
 * Deletes or restores a key, unless somebody else has changed it.
 * @param {string} path
 * @param {Blob} key
 * @param {object} parameters
 * @param {any} seen the value that the user has seen; empty if there was none
 * @param {string} [earlierLease] the lease with which a restored key returns if it was deleted
 */
export async function save(path, key, parameters, seen, earlierLease) {
  let result;
  try {
    result = await write(path, key, { ...parameters, modified: seen.modified ?? 0 });
  } catch (error) {
    if (!(error instanceof Fault && error.status === LEASE_ENDED)) throw error;
    if (await askUser("Restore it without a lease?", [element("p", {}, error.message)], { accept: "Restore" })) {
      await save(path, key, { ...parameters, permanent: true }, seen);
    }
    return;
  }
  if (!result.done) {
    showConflict(key, result, { insist: () => save(path, key, parameters, result.current ?? {}, earlierLease), giveUp: () => announce(key), seen,
      keepsLease: path === "keys/restore", earlierLease });
    return;
  }
  report("Done at revision " + result.revision + ".");
  // After a conflict, the deleted value is not the one that the page has shown.
  if (path === "keys/delete") deleted = { key, revision: result.revision - 1 };
  announce(key);
}

/**
 * Says what a comparison of the values does not show.
 * @param {any} seen @param {any} current @param {boolean} keepsLease whether the user's change leaves the lease alone
 * @param {string} earlierLease the lease with which a deleted key would return
 */
function leaseRemark(seen, current, keepsLease, earlierLease) {
  if (!current) return keepsLease && (seen.lease || earlierLease) ? " If it returns, it " + expiresWith(earlierLease) + "." : "";
  if (current.lease === (seen.lease ?? "")) return "";
  return " The key now " + expiresWith(current.lease) + (keepsLease ? ", and your change would keep that." : ".");
}

/**
 * Shows the other change and the user's, and asks what to do.
 * @param {Blob} key
 * @param {any} result of the change that was not made
 * @param {{insist: () => unknown, giveUp: () => unknown, merge?: () => unknown, seen: any, keepsLease: boolean, earlierLease?: string,
 *   isNew?: boolean}} options
 *   `merge` is missing if the changes cannot be merged; `isNew` says that the user wanted to create the key
 */
export function showConflict(key, result, { insist, giveUp, merge, seen, keepsLease, earlierLease = seen.lease, isNew = false }) {
  const words = isNew ? NAME_TAKEN : CHANGED;
  const { current } = result;
  const what = !current ? whoHasChanged(key) + " has deleted this key in the meantime"
    : (isNew ? "A key with this name exists already. It was last written" : whoHasChanged(key) + " has changed this key in the meantime,")
      + " at revision " + current.modified;
  const place = at("conflict");
  place.replaceChildren(
    element("p", { class: "notice", "data-level": "concern", role: "alert" }, what + "." + leaseRemark(seen, current, keepsLease, earlierLease)
      + " Nothing was changed."),
    element("p", { class: "buttons" }, ...(merge ? [button("Merge both in the editor", merge, { class: "main" })] : []),
      button(words.insist, insist, { class: "danger" }), button(words.giveUp, giveUp)),
    ...(result.theirs.length + result.yours.length === 0 ? [] : [
      difference(words.before, words.theirs, result.theirs),
      difference(words.before, words.yours, result.yours)]));
  place.hidden = false;
  place.scrollIntoView({ block: "nearest" });
}
