// The charts of the last hour.

import { at, say } from "../frame/dom.js";
import { bytes, duration, millis, rate } from "../frame/format.js";
import { byName } from "../cluster/page.js";
import { Chart } from "./chart.js";

/** @typedef {(number | null)[]} Values the oldest first; null where a value is unknown */
/** @typedef {"requests" | "putMillis" | "slowPutMillis" | "getMillis" | "bytes" | "leaderChanges"} Figure */
/** @typedef {{everySeconds: number, endMs: number, members: ({name: string} & Record<Figure, Values>)[]}} Hour */

/** The shortest time axis has five minutes. */
const MIN_VALUES = 31;

/** @type {[Figure, Chart][]} */
const charts = [
  ["requests", new Chart(at("requests-chart"), rate, "rate")],
  ["putMillis", new Chart(at("write-chart"), millis, "latency")],
  ["slowPutMillis", new Chart(at("slow-chart"), millis, "latency")],
  ["getMillis", new Chart(at("read-chart"), millis, "latency")],
  ["bytes", new Chart(at("size-chart"), bytes, "bytes")],
  ["leaderChanges", new Chart(at("leader-chart"), String, "count")]];

/** @param {import("../events/events.js").ClusterEvent[]} events the newest first */
export function markEvents(events) {
  for (const [, chart] of charts) chart.mark(events.toReversed());
  at("marks").hidden = events.length === 0;
}

/** @param {Hour} hour */
export function drawHour({ everySeconds, endMs, members }) {
  const length = Math.max(MIN_VALUES, ...members.map(member => member.requests.length));
  const times = Array.from({ length }, (_, i) => endMs / 1000 - (length - 1 - i) * everySeconds);
  say("span", length * everySeconds >= 3590 ? "hour" : duration((length - 1) * everySeconds));
  for (const [figure, chart] of charts) {
    chart.draw(times, byName(members).map(member =>
      ({ name: member.name, values: [...Array(length - member[figure].length).fill(null), ...member[figure]] })));
  }
}
