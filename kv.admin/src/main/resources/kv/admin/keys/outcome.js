// Shows what a change of many keys would do, and what it has done.

import { markBlanks } from "../frame/blanks.js";
import { askUser } from "../frame/dialog.js";
import { at, element, fill } from "../frame/dom.js";
import { count, number } from "../frame/format.js";
import { shown } from "../frame/key.js";

/** @typedef {import("../frame/key.js").Blob} Blob */
/** @typedef {{outcome: string, keys: number, first: Blob[]}} Group */
/**
 * @typedef {{replaced: number, kept: number, groups: Group[], revision: number, wrote: boolean, tooLargeToUndo: boolean, undoShare: number,
 *   leaseChanges: number, warnings?: string[]}} Result
 */

/** @type {Record<string, string>} */
const PLANNED = { created: "New", replaced: "Existing, and may be overwritten", same: "Already there", expired: "Left out, because the lease has ended",
  lock: "Left out, because the key belongs to a lock or an election" };
/** @type {Record<string, string>} */
const DONE = { ...PLANNED, replaced: "Overwritten", kept: "Not overwritten" };
const MOVED = { ...DONE, created: "Moved", replaced: "Moved over another value", same: "Moved onto an equal value" };
const MAX_NAMED_KEYS = 100;

/** The result of a change that was made in two parts. @param {Result} first @param {Result} second @returns {Result} */
export function joined(first, second) {
  const groups = [...Map.groupBy([...first.groups, ...second.groups], group => group.outcome)].map(([outcome, both]) => ({
    outcome, keys: both.reduce((sum, group) => sum + group.keys, 0), first: both.flatMap(group => group.first).slice(0, MAX_NAMED_KEYS) }));
  const undoShare = first.undoShare + second.undoShare;
  return { groups, undoShare, replaced: first.replaced + second.replaced, kept: first.kept + second.kept, revision: first.revision || second.revision,
    leaseChanges: first.leaseChanges + second.leaseChanges,
    wrote: first.wrote || second.wrote, tooLargeToUndo: undoShare > 1, warnings: [...new Set([...first.warnings ?? [], ...second.warnings ?? []])] };
}

const noUndo = () => element("p", {}, "This change has too many keys for Undo. The page History can revert a whole folder.");

/** @param {Group} group @param {Record<string, string>} titles @param {boolean} isOpen */
export function listOf({ outcome, keys, first }, titles, isOpen) {
  return element("details", isOpen ? { open: "" } : {}, element("summary", {}, titles[outcome] + ": " + count(keys, "key")),
    element("ul", { class: "sample", tabindex: "0" }, ...first.map(key => element("li", {}, markBlanks(shown(key)))),
      ...keys > first.length ? [element("li", {}, "… and " + number(keys - first.length) + " more")] : []));
}

/**
 * Shows a preview, and asks whether to go on.
 * @param {string} verb @param {string} subject @param {Result} plan
 * @returns {Promise<{replaceUpTo: number} | undefined>} parameters for the change; undefined if the user cancels
 */
export async function approve(verb, subject, { groups, replaced, leaseChanges, revision, tooLargeToUndo, warnings = [] }) {
  const overwrite = element("input", { type: "checkbox", name: "overwrite" });
  const lists = groups.map(group => listOf(group, PLANNED, group.outcome === (replaced > 0 ? "replaced" : "created")));
  const choice = replaced === 0 ? [element("p", { class: "quiet" }, "No value will be overwritten.")] : [
    element("label", {}, overwrite, "Overwrite " + count(replaced, "key")),
    ...leaseChanges === 0 ? [] : [element("p", { class: "slow" },
      "That changes the expiry of " + count(leaseChanges, "key") + ": each gets the lease of its new value, or none.")],
    element("p", { class: "quiet" }, "A key that changes after this preview is never overwritten.")];
  return await askUser(verb + " " + subject + "?",
    [...warnings.map(text => element("p", {}, text)), ...lists, ...choice, ...tooLargeToUndo ? [noUndo()] : []], { accept: verb })
    ? { replaceUpTo: overwrite.checked ? revision : 0 } : undefined;
}

/** Fills the notice above the keys. @param {import("../frame/dom.js").Content[]} content */
export function showNotice(...content) {
  fill("undo", ...content);
  at("undo").scrollIntoView({ block: "nearest" });
}

/**
 * Adds a line to the notice until a call has ended. The last result and its undo stay.
 * @template T
 * @param {string} state @param {Promise<T>} call
 */
export function whileShowing(state, call) {
  const line = element("div", {}, markBlanks(state + " …"));
  at("undo").append(line);
  line.scrollIntoView({ block: "nearest" });
  return call.finally(() => line.remove());
}

/** @param {string} title @param {Result} result @param {boolean} isRename @param {HTMLElement} undo the control */
export function showResult(title, result, isRename, undo) {
  const { groups, kept } = result;
  const leftOut = kept + (groups.find(group => group.outcome === "lock")?.keys ?? 0);
  showNotice(element("strong", {}, markBlanks(title + (leftOut > 0 ? ": done, except for " + count(leftOut, "key") + "." : ": done."))),
    ...groups.map(group => listOf(group, isRename ? MOVED : DONE, ["kept", "lock"].includes(group.outcome))),
    ...isRename && kept > 0 ? [element("p", {}, "Where a key was not overwritten, its source keeps the old name.")] : [],
    ...result.tooLargeToUndo ? [noUndo()] : result.wrote ? [undo] : earlierOffer());
}

/** The undo of the last change stays after an action that has written nothing. */
function earlierOffer() {
  const offer = at("undo").querySelector("[data-undoes]");
  offer?.replaceChildren(offer.children[0], " the earlier change: " + offer.getAttribute("data-undoes"));
  return offer ? [offer] : [];
}
