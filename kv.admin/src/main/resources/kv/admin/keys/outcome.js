// Shows what a change of many keys would do, and what it has done.

import { markBlanks } from "../frame/blanks.js";
import { askUser } from "../frame/dialog.js";
import { at, button, element, fill } from "../frame/dom.js";
import { count, number } from "../frame/format.js";
import { fragment, shown } from "../frame/key.js";

/** @typedef {import("../frame/key.js").Blob} Blob */
/** @typedef {{outcome: string, keys: number, first: Blob[]}} Group */
/** @typedef {{prefix: Blob, from: number, to: number, othersWrote?: boolean}} Undo */
/** @typedef {{replaced: number, kept: number, groups: Group[], revision: number, undo?: Undo}} Result */
/** @typedef {{oldName: Blob, renameBack?: () => Promise<void>}} Rename */

/** @type {Record<string, string>} */
const PLANNED = { created: "New", replaced: "Existing, and may be overwritten", same: "Already there", expired: "Left out, because the lease has ended" };
/** @type {Record<string, string>} */
const DONE = { ...PLANNED, replaced: "Overwritten", kept: "Not overwritten" };

/** @param {Group} group @param {Record<string, string>} titles @param {boolean} isOpen */
function listOf({ outcome, keys, first }, titles, isOpen) {
  return element("details", isOpen ? { open: "" } : {}, element("summary", {}, titles[outcome] + ": " + count(keys, "key")),
    element("ul", { class: "sample", tabindex: "0" }, ...first.map(key => element("li", {}, markBlanks(shown(key)))),
      ...keys > first.length ? [element("li", {}, "… and " + number(keys - first.length) + " more")] : []));
}

/**
 * Shows a preview, and asks whether to go on.
 * @param {string} verb @param {string} subject @param {Result} plan
 * @returns {Promise<{replaceUpTo: number} | undefined>} parameters for the change; undefined if the user cancels
 */
export async function approve(verb, subject, { groups, replaced, revision }) {
  const overwrite = element("input", { type: "checkbox", name: "overwrite" });
  const lists = groups.map(group => listOf(group, PLANNED, group.outcome === (replaced > 0 ? "replaced" : "created")));
  const choice = replaced === 0 ? [element("p", { class: "quiet" }, "No value will be overwritten.")] : [
    element("label", {}, overwrite, "Overwrite " + count(replaced, "key")),
    element("p", { class: "quiet" }, "A key that changes after this preview is never overwritten.")];
  return await askUser(verb + " " + subject + "?", [...lists, ...choice], { accept: verb })
    ? { replaceUpTo: overwrite.checked ? revision : 0 } : undefined;
}

/** A link to the preview of an undo on the page History. @param {string} label @param {Undo} undo */
export const undoLink = (label, { prefix, from, to }) => element("a", { href: `history?from=${from}&to=${to}` + fragment(prefix) }, label);

/** Fills the notice above the keys. @param {import("../frame/dom.js").Content[]} content */
export function showNotice(...content) {
  fill("undo", ...content);
  at("undo").scrollIntoView({ block: "nearest" });
}

/** @param {string} title @param {Result} result @param {Rename} [rename] */
export function showResult(title, { groups, kept, undo }, rename) {
  showNotice(element("strong", {}, markBlanks(title + (kept > 0 ? ": done, except for " + count(kept, "key") + "." : ": done."))),
    ...groups.map(group => listOf(group, DONE, group.outcome === "kept")),
    ...rename && kept > 0 ? [element("p", {}, "Where a key was not overwritten, its source keeps the old name.")] : [],
    ...undo && rename?.renameBack ? [renameBackStep(rename.renameBack)] : [],
    ...undo ? [undoSteps(undo, rename?.oldName)] : []);
}

/** @param {() => Promise<void>} renameBack */
const renameBackStep = renameBack => element("p", {}, button("Rename back", renameBack),
  " keeps what other clients have written, but does not restore overwritten values.");

/** @param {Undo} undo @param {Blob} [oldName] */
function undoSteps(undo, oldName) {
  const links = oldName ? [undoLink("restore the old names", { ...undo, prefix: oldName }), undoLink("revert the new names", undo)] : [];
  // This page must stay open for the second step.
  for (const link of links) link.target = "_blank";
  return element("p", {}, ...oldName ? ["To return to the earlier values, ", links[0], ", then ", links[1]] : [undoLink("Undo it", undo)], ".",
    undo.othersWrote ? " Other clients wrote at the same time. An undo also reverts what they wrote under the same prefix, so check its preview." : "");
}
