// Undoes a copy, a rename, an import or a deletion, after a preview. The server remembers the writes
// of a change under a name that this page has chosen.

import { change, query } from "../frame/api.js";
import { markBlanks } from "../frame/blanks.js";
import { askUser } from "../frame/dialog.js";
import { at, button, element, input } from "../frame/dom.js";
import { count } from "../frame/format.js";
import { Fault, isTemporary, request, urlOf } from "../frame/http.js";
import { shown } from "../frame/key.js";
import { listOf, showNotice, whileShowing } from "./outcome.js";

/** @typedef {import("./outcome.js").Group} Group */
/** @typedef {{changed: number, skipped: number, folders: {name: import("../frame/key.js").Blob, keys: number}[], groups: Group[]}} Undone */

/** @type {Record<string, string>} */
const SKIPPED = {
  changed: "Skipped, because somebody has changed or deleted the key since",
  only_copy: "Skipped, because the source has changed or is gone, so this is the only copy",
  lease_ended: "Skipped, because the lease of the earlier value has ended",
  lock: "Skipped, because the key belongs to a lock or an election",
  denied: "Skipped, because your user lacks the permission",
  compacted: "Skipped, because a compaction has removed the earlier value or the history of the key",
  too_large: "Skipped, because the request would be too large",
  unknown: "Skipped, because it is unknown whether the key was written",
};
const PLANNED = { ...SKIPPED, moved_back: "To move back", restored: "To restore", deleted: "To delete" };
const DONE = { ...SKIPPED, moved_back: "Moved back", restored: "Restored", deleted: "Deleted" };

/** The separator that the tree shows. */
export const separator = () => input("separator").value || "/";

/**
 * Makes a change that can be undone. If it fails and may have written keys, the notice offers the undo.
 * @template T
 * @param {string} title @param {(action: string) => Promise<T>} makeChange gets the parameter "action"
 * @param {() => unknown} [onUndone] called after the undo has changed keys
 * @returns {Promise<{result: T, offer: HTMLElement}>} `offer` has the button for the notice
 */
export async function undoable(title, makeChange, onUndone) {
  const action = crypto.getRandomValues(new Uint32Array(4)).join("-"); // randomUUID needs a secure context
  const offer = element("p", { "data-undoes": title }, button("Undo", () => undo(title, action, onUndone)));
  try {
    const result = await makeChange(action);
    offer.dataset.action = action;
    return { result, offer };
  } catch (error) {
    // A fault has a cause if the login has ended during the change, and the user has not logged in again.
    if (isTemporary(error) || error instanceof Fault && (error.cause || error.message.includes("stopped halfway"))) {
      showNotice(element("strong", {}, markBlanks(title + ": not finished.")), offer);
    }
    throw error;
  }
}

/** @param {Group[]} groups @param {Record<string, string>} titles */
const listsOf = (groups, titles) => groups.map(group => listOf(group, titles, group.outcome in SKIPPED));

/** @param {Undone} plan */
const foldersOf = ({ changed, folders }) => changed === 0 ? [element("p", {}, "Nothing can be undone.")] : [
  element("p", {}, "This changes " + count(changed, "key") + ":"),
  element("ul", { class: "sample", tabindex: "0", "aria-label": "Keys by folder" }, ...folders.map(({ name, keys }) =>
    element("li", {}, count(keys, "key") + " in ", markBlanks(shown(name) || "no folder"))))];

/** Replaces the offer of a finished change with a remark, once the console has forgotten that change. */
async function withdrawIfForgotten() {
  const offer = at("undo").querySelector("[data-action]");
  if (!offer) return;
  const { known } = await request(urlOf("keys/undoable", { action: offer.getAttribute("data-action") ?? "" })).catch(() => ({ known: true }));
  if (known || offer.querySelector("[aria-busy]")) return;
  offer.replaceWith(element("p", {}, "Undo is no longer possible, because the console has restarted or forgotten this change. The page ",
    element("a", { href: "history" }, "History"), " can revert it."));
}

window.addEventListener("refreshed", withdrawIfForgotten);

/** @param {string} title @param {string} action @param {() => unknown} [onUndone] */
async function undo(title, action, onUndone) {
  const parameters = { action, separator: separator() };
  /** @type {Undone} */
  const plan = await whileShowing("Making the preview", query("keys/undo", { ...parameters, preview: true }));
  if (!await askUser("Undo: " + title + "?", [...foldersOf(plan), ...listsOf(plan.groups, PLANNED)],
    { accept: "Undo", ready: () => plan.changed > 0 })) return;
  /** @type {Undone} */
  const done = await whileShowing("Undoing", change("keys/undo", parameters))
    .finally(() => window.dispatchEvent(new Event("folder")));
  showNotice(element("strong", {}, markBlanks(title + (done.skipped > 0 ? ": undone, except for " + count(done.skipped, "key") + "." : ": undone."))),
    ...listsOf(done.groups, DONE));
  if (done.changed > 0) onUndone?.();
}
