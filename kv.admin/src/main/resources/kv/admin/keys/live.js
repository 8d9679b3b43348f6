// Keeps the page current, and says whether it is. It asks for the cluster's revision, and reads again
// what is visible if that has changed. Unlike a watch, this costs the same at any rate of writes, and
// has no position that a compaction or a lost connection could invalidate.

import { at, button, fill } from "../frame/dom.js";
import { duration } from "../frame/format.js";
import { Fault } from "../frame/http.js";
import { logIn } from "../frame/login.js";
import { poll } from "./read.js";

/** @typedef {(revision: number) => Promise<void>} Update reads what was last read at another revision */
/** @typedef {{update: Update, pauseMs: number, dueAt: number, error?: Error}} Task */

const EVERY_MS = 1000;
const RETRY_MS = 3000;
/** A longer delay is shown. */
const NOTICEABLE_MS = 5000;
/** An update pauses for this multiple of its duration, so it takes a tenth of the time. */
const PAUSE_FACTOR = 9;
const MAX_PAUSE_MS = 60_000;

/** @param {number} ms */
const pause = ms => new Promise(done => { setTimeout(done, ms); });

/**
 * Runs the updates while the page is visible, with one request at a time.
 * @param {Update[]} updates
 */
export async function keepLive(updates) {
  const tasks = updates.map(update => ({ update, pauseMs: 0, dueAt: 0 }));
  for (;;) {
    try {
      if (!document.hidden) await runDue(tasks);
      await pause(EVERY_MS);
    } catch (error) {
      await awaitRetry(/** @type {Error} */ (error));
    }
  }
}

/** @param {Task[]} tasks */
async function runDue(tasks) {
  const stale = !at("stale").hidden;
  const revision = await currentRevision();
  for (const task of tasks) {
    if (stale || task.dueAt <= performance.now()) await runTask(task, revision);
  }
  const failed = tasks.find(task => task.error);
  if (failed) {
    showState("interrupted", "Not live. " + failed.error?.message);
    return;
  }
  if (stale) at("stale").hidden = true;
  const delayMs = Math.max(...tasks.map(task => task.pauseMs));
  showState("live", delayMs < NOTICEABLE_MS ? "Live" : "Live, up to " + duration(delayMs / 1000) + " behind");
  window.dispatchEvent(new Event("refreshed"));
}

/** A failure does not stop the other tasks. @param {Task} task @param {number} revision */
async function runTask(task, revision) {
  const start = performance.now();
  task.error = await task.update(revision).then(() => undefined, error => error);
  task.pauseMs = Math.min(PAUSE_FACTOR * (performance.now() - start), MAX_PAUSE_MS);
  task.dueAt = performance.now() + task.pauseMs;
}

/** Without a quorum this fails only after a timeout, during which the page is not live. @returns {Promise<number>} */
async function currentRevision() {
  const late = setTimeout(() => {
    if (document.body.dataset.state !== "interrupted") showState("interrupted", "Not live. Waiting for the cluster.");
  }, NOTICEABLE_MS);
  return (await poll("keys/revision", {}).finally(() => clearTimeout(late))).revision;
}

/** @param {Error} error */
function awaitRetry(error) {
  if (error instanceof Fault && error.status === 401) {
    showState("interrupted", "Not live without a login. ", button("Log in again", logIn));
    return new Promise(done => { window.addEventListener("login", done, { once: true }); });
  }
  showState("interrupted", "Not live. " + error.message);
  return pause(RETRY_MS);
}

/** @param {"live" | "interrupted"} state @param {import("../frame/dom.js").Content[]} content */
function showState(state, ...content) {
  document.body.dataset.state = state;
  fill("freshness", ...content);
}
