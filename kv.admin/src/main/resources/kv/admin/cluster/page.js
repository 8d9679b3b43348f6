// What the pages about the cluster share: they load their data again regularly, and report what was
// done.

import { explain, report } from "../frame/dom.js";
import { Fault } from "../frame/http.js";

const EVERY_MS = 5000;

/**
 * Loads the data of a page now and then regularly, while the page is visible.
 * @param {() => Promise<unknown>} load also draws the data
 * @param {number | (() => number)} [everyMs] the pause between two loads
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
    timer = setTimeout(turn, typeof everyMs === "function" ? everyMs() : everyMs);
  };
  document.addEventListener("visibilitychange", () => document.hidden || turn());
  turn();
  return turn;
}

const PAUSES_PER_SEARCH = 10;
const LONGEST_PAUSE_MS = 30_000;

/** Lengthens the pause after a slow search, so that an open page costs the cluster little. */
export function searchPace() {
  let tookMs = 0;
  return {
    /** @template T @param {Promise<T>} search */
    timed(search) {
      const start = performance.now();
      return search.finally(() => { tookMs = performance.now() - start; });
    },
    /** @param {number} usualMs */
    pauseMs: usualMs => Math.max(usualMs, Math.min(LONGEST_PAUSE_MS, PAUSES_PER_SEARCH * tookMs))
  };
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
