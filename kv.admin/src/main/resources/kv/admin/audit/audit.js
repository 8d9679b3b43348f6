// Slow requests and audit records of all members, and the log of one member.

import { ask } from "../frame/api.js";
import { markBlanks } from "../frame/blanks.js";
import { at, element, explain, input, say } from "../frame/dom.js";
import { moment, number } from "../frame/format.js";
import { drawTable } from "../frame/table.js";
import { keepFresh, missing } from "../cluster/page.js";
import { drawRecords, drawSlow } from "./cluster.js";

/** @typedef {{kind: string, time: string, text: string, took?: string, details: Record<string, string>}} Entry */

const MOST = 200;
const MAX_DETAIL = 200;
const NONE = /** @type {Record<string, string>} */ ({
  all: "There are no records.", slow: "No request was slow.", change: "Nobody has changed anything here.", warning: "There are no warnings."
});

/** @type {Entry[]} */
let entries = [];
let slow = { groups: [], dropped: 0, unknown: [] };
let trail = { records: [], lost: 0, unknown: [] };

/** @param {Entry} entry */
function details(entry) {
  const list = element("dl", { class: "details" });
  for (const [name, value] of Object.entries(entry.details)) {
    const text = value.length > MAX_DETAIL ? value.slice(0, MAX_DETAIL) + " …" : value;
    // A warning can contain a stack trace, which marks would clutter.
    const content = entry.kind === "warning" ? text : markBlanks(text);
    list.append(element("div", {}, element("dt", {}, name), element("dd", {}, content)));
  }
  return list;
}

/** @type {import("../frame/table.js").Column<Entry>[]} */
const columns = [
  { title: "Time", cell: entry => element("time", { datetime: entry.time }, moment(entry.time)) },
  { title: "Kind", cell: entry => element("span", { class: "role", "data-role": entry.kind },
    entry.kind === "change" ? "audit" : entry.kind) },
  { title: "Record", type: "wide", cell: entry => [
    entry.took ? element("strong", {}, entry.took.replace(/(\.\d)\d+/, "$1") + " ") : "", entry.text, details(entry)] }
];

function draw() {
  const wanted = input("text").value.toLowerCase();
  const kind = input("kind").value;
  const matches = (/** @type {object} */ item) => wanted === "" || JSON.stringify(item).toLowerCase().includes(wanted);
  const found = entries.filter(entry => (kind === "all" || entry.kind === kind) && matches(entry));
  drawSlow(slow, matches);
  drawRecords(trail, matches);
  say("unknown", missing([...new Set([...slow.unknown, ...trail.unknown])]));
  drawTable(at("entries"), columns, found.slice(0, MOST), {
    key: entry => entry.time, none: wanted === "" ? NONE[kind] : "No record contains this."
  });
  say("more", found.length > MOST ? "… and " + number(found.length - MOST) + " older ones" : "");
}

at("content").addEventListener("input", draw);
at("filter").addEventListener("submit", event => event.preventDefault());

keepFresh(async () => {
  // Without a quorum the log is refused, because its check of the role needs one.
  const log = ask("audit").then(read => { ({ entries } = read); }, explain);
  [slow, trail] = await Promise.all([ask("audit/slow"), ask("audit/records")]);
  await log;
  draw();
});
