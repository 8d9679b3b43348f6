// The numbers of keys in the tree's folders. Counting can be slow, so only visible folders are
// counted, one after another.

import { at, element } from "../frame/dom.js";
import { number } from "../frame/format.js";
import { parameter } from "../frame/key.js";
import { pollTree, read } from "./read.js";
import { isInView } from "./rows.js";

/** @typedef {import("../frame/key.js").Blob} Blob */

/** The folder of each count, and the revision at which it was counted. @type {WeakMap<Element, {prefix: Blob, revision?: number}>} */
const folders = new WeakMap();

/** @param {Blob} prefix */
export function createCount(prefix) {
  const place = element("span", { class: "count", title: "number of keys" });
  folders.set(place, { prefix });
  return place;
}

/** @param {(revision: number | undefined) => boolean} isOutdated @param {typeof read} reader */
async function countVisible(isOutdated, reader) {
  for (const place of at("names").querySelectorAll(".count")) {
    const folder = folders.get(place);
    if (!folder || !isOutdated(folder.revision) || !isInView(place)) continue;
    folder.revision ??= 0;
    const { count, revision } = await reader("keys/count", parameter("prefix", folder.prefix)).catch(error => {
      place.textContent ||= "?";
      throw error;
    });
    folder.revision = revision;
    place.textContent = number(count);
  }
}

let counting = Promise.resolve();

/** Counts the folders that the user has brought into view. A failure shows as a question mark. */
export function countNew() {
  counting = counting.then(() => countVisible(counted => counted === undefined, read)).catch(() => {});
}

/** @type {import("./live.js").Update} */
export const updateCounts = revision => countVisible(counted => counted !== revision, pollTree);

// Without a quorum there are no updates, which would count what is scrolled into view.
at("names").addEventListener("scrollend", () => at("stale").hidden || countNew());
