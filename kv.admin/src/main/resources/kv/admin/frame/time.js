// The time of a revision, which members know only as a span.

import { element } from "./dom.js";
import { moment } from "./format.js";

/** Up to this uncertainty, one time is shown. */
const SHORT_MS = 3000;

/** @param {string} time */
const local = time => element("time", { datetime: time }, moment(time));

/** @param {{revision: number, earliest?: string, latest?: string}} step */
export function when({ earliest, latest }) {
  if (latest === undefined) return element("span", { class: "quiet" }, "unknown");
  if (earliest === undefined) return ["before ", local(latest)];
  return Date.parse(latest) - Date.parse(earliest) <= SHORT_MS ? local(latest) : [local(earliest), " to ", local(latest)];
}
