// The charts of the last hour.

import { at, say } from "../frame/dom.js";
import { bytes, duration, millis, rate } from "../frame/format.js";
import { drawChart } from "./chart.js";

/** @typedef {(number | null)[]} Values the oldest first; null where a value is unknown */
/**
 * @typedef {object} Hour
 * @property {number} everySeconds
 * @property {Values} requests
 * @property {Values} putMillis
 * @property {Values} getMillis
 * @property {Values} slowPutMillis
 * @property {Values} bytes
 * @property {Values} leaderChanges
 */

/** @param {Hour} hour */
export function drawHour(hour) {
  say("span", hour.requests.length * hour.everySeconds >= 3590 ? "hour"
    : duration(Math.max(1, hour.requests.length - 1) * hour.everySeconds));
  drawChart(at("requests-chart"), [{ name: "", values: hour.requests }], rate, hour.everySeconds);
  drawChart(at("latency-chart"), [
    { name: "write", values: hour.putMillis },
    { name: "read", values: hour.getMillis },
    { name: "write p99", values: hour.slowPutMillis }], millis, hour.everySeconds);
  drawChart(at("size-chart"), [{ name: "", values: hour.bytes }], bytes, hour.everySeconds);
  drawChart(at("leader-chart"), [{ name: "", values: hour.leaderChanges }], String, hour.everySeconds);
}
