// The history of the key that is shown.

import { difference } from "../frame/difference.js";
import { at, button, element, fill, run } from "../frame/dom.js";
import { parameter, shown } from "../frame/key.js";
import { drawTable } from "../frame/table.js";
import { when } from "../frame/time.js";
import { poll, read } from "./read.js";

/**
 * @typedef {object} Subject
 * @property {import("../frame/key.js").Blob} key
 * @property {() => any} latest returns the newest value that the page knows
 * @property {(value: any) => void} show shows an earlier value
 */
/**
 * @typedef {object} Listing replaced with each reading, so that a late response can be recognized
 * @property {Subject} subject
 * @property {number | undefined} modified the revision of the newest value when it was read
 * @property {boolean} extended whether the user has asked for more than the first page
 */

/** @type {Listing | undefined} */
let listing;

/** @param {string} text */
const remark = text => element("span", { class: "quiet" }, text);

export function clearHistory() {
  listing = undefined;
  at("newer-changes").hidden = true;
  for (const id of ["changes", "older", "comparison"]) fill(id);
}

/** @param {Subject} subject */
export async function showHistory(subject) {
  clearHistory();
  const mine = listing = { subject, modified: subject.latest().modified, extended: false };
  fill("older", remark("Reading the history …"));
  try {
    // A deleted key has no value from which the quick search could go back.
    await readPage(mine, [], { quick: true, deletions: mine.modified === undefined });
  } catch (error) {
    if (mine === listing) fill("older", remark("The history could not be read: " + /** @type {Error} */ (error).message));
  }
}

/** Lists newer changes. It only offers them while the table is in use, and after a deletion, which is costly to find. */
export async function updateHistory() {
  const old = listing;
  const modified = old?.subject.latest().modified;
  if (!old || old.modified === modified) return;
  const isHeld = () => old.extended || modified === undefined || at("past").matches(":focus-within, :has(button:hover)");
  const page = !isHeld() && await poll("keys/history", { ...parameter("key", old.subject.key), quick: true, times: true });
  if (old !== listing) return;
  const held = !page || isHeld();
  at("newer-changes").hidden = !held;
  if (held) return;
  listing = { ...old, modified };
  draw(listing, page.changes, page);
}

/** @param {Listing} mine @param {any[]} newer @param {import("../frame/api.js").Parameters} selection */
async function readPage(mine, newer, selection) {
  const page = await read("keys/history", { ...parameter("key", mine.subject.key), ...selection, times: true });
  if (mine === listing) draw(mine, [...newer, ...page.changes], { ...page, deletions: selection.deletions });
}

/** @param {Listing} mine @param {any[]} changes @param {any} page the last one */
function draw(mine, changes, page) {
  drawTable(at("changes"), [
    { title: "Revision", cell: change => String(change.revision) },
    { title: "Time", cell: change => when(change) },
    { title: "Value", type: "preview wide", cell: change => change.deleted
      ? element("span", { class: "fault" }, "deleted") : shown(change) },
    { title: "Actions", type: "actions", cell: change => change.deleted ? "" : actions(mine, change.revision) }
  ], changes, { key: change => String(change.revision), none: "no changes found" });
  at("older").replaceChildren(ending(mine, changes, page));
}

/** Offers older changes, or says why there are none. @param {Listing} mine @param {any[]} changes @param {any} page */
function ending(mine, changes, page) {
  const extend = (/** @type {boolean} */ deletions) => {
    mine.extended = true;
    return readPage(mine, changes, { deletions, ...changes.length > 0 && { before: changes.at(-1).revision } });
  };
  if (page.omitted) return button("Older values", () => extend(page.deletions ?? false));
  if (page.compacted > 0) return remark("Changes before revision " + page.compacted + " were removed by a compaction.");
  return page.created ? button("Look for deletions", () => extend(true),
    { title: "Finds deletions and the values before them. This reads all changes of the cluster." }) : "";
}

/** @param {Listing} mine @param {number} revision */
function actions({ subject, modified }, revision) {
  const key = parameter("key", subject.key);
  const show = button("Show", async () => subject.show(await read("keys/value", { ...key, revision })));
  if (revision === modified || subject.latest().masked) return [show];
  return [show, " ", button("Compare", async () => {
    const to = subject.latest().modified ?? 0;
    const { parts } = await read("keys/compare", { ...key, from: revision, to });
    if (subject !== listing?.subject) return;
    at("comparison").replaceChildren(difference("At revision " + revision, to === 0 ? "Deleted" : "At revision " + to, parts));
    at("comparison").scrollIntoView({ block: "nearest" });
  })];
}

at("newer-changes").addEventListener("click", () => run(null, () => {
  at("changes-title").focus();
  return listing && showHistory(listing.subject);
}));
