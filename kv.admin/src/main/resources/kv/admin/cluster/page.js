// What the pages about the cluster share: they load their data again regularly, and report what was
// done.

import { explain, report } from "../frame/dom.js";
import { Fault } from "../frame/http.js";

const EVERY_MS = 5000;

/**
 * Loads the data of a page now and then regularly, while the page is visible.
 * @param {() => Promise<unknown>} load also draws the data
 * @param {number} [everyMs]
 * @returns {() => Promise<void>} loads the data immediately, for use after a change
 */
export function keepFresh(load, everyMs = EVERY_MS) {
  let failed = false;
  let loaded = false;
  /** @type {number | undefined} */
  let timer;
  const turn = async () => {
    clearTimeout(timer);
    if (!document.hidden) {
      try {
        await load();
        if (failed) explain(undefined);
        failed = false;
        loaded = true;
        window.dispatchEvent(new CustomEvent("refreshed"));
      } catch (error) {
        explain(error);
        failed = true;
        if (error instanceof Fault && error.status === 403) return;
      } finally {
        // An empty page would claim that there is nothing.
        document.body.classList.toggle("unread", !loaded);
      }
    }
    clearTimeout(timer);
    timer = setTimeout(turn, everyMs);
  };
  document.addEventListener("visibilitychange", () => document.hidden || turn());
  turn();
  return turn;
}

/**
 * Returns a function that waits for a change, says what was done, and loads the data again.
 * @param {() => Promise<void>} refresh
 * @returns {(changing: Promise<{sentence: string} | undefined>) => Promise<void>}
 */
export function reporter(refresh) {
  return async changing => {
    const done = await changing;
    if (!done) return;
    report(done.sentence);
    await refresh();
  };
}

/**
 * Sorts members by name; the cluster lists them by id.
 * @template {{name: string}} T
 * @param {T[]} members
 */
export const byName = members => members.toSorted((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }));

/** Says which members are missing in a page, and why; empty if none is. @param {string[]} unknown */
export const missing = unknown => unknown.length === 0 ? "" : "Not known from " + unknown.join("; ") + ".";
