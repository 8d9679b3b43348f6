// Slow requests, changes through the console, and warnings, from the log of one member.

import { ask } from "../frame/api.js";
import { at, element, input, say } from "../frame/dom.js";
import { number } from "../frame/format.js";
import { drawTable } from "../frame/table.js";
import { keepFresh } from "../cluster/page.js";

/** @typedef {{kind: string, time: string, text: string, took?: string, details: Record<string, string>}} Entry */

const MOST = 200;
const NONE = /** @type {Record<string, string>} */ ({
  all: "There are no records.", slow: "No request was slow.", change: "Nobody has changed anything here.", warning: "There are no warnings."
});

/** @type {Entry[]} */
let entries = [];

/** @param {Entry} entry */
function details(entry) {
  return element("dl", { class: "details" }, ...Object.entries(entry.details).map(([name, value]) =>
    element("div", {}, element("dt", {}, name), element("dd", {}, value))));
}

/** @type {import("../frame/table.js").Column<Entry>[]} */
const columns = [
  { title: "Time", cell: entry => element("time", { datetime: entry.time }, new Date(entry.time)
    .toLocaleString(undefined, { dateStyle: "medium", timeStyle: "medium" })) },
  { title: "Kind", cell: entry => element("span", { class: "role", "data-role": entry.kind },
    entry.kind === "change" ? "audit" : entry.kind) },
  { title: "Record", type: "wide", cell: entry => [
    entry.took ? element("strong", {}, entry.took.replace(/(\.\d)\d+/, "$1") + " ") : "", entry.text, details(entry)] }
];

function draw() {
  const wanted = input("text").value.toLowerCase();
  const kind = input("kind").value;
  const found = entries.filter(entry => (kind === "all" || entry.kind === kind)
    && (wanted === "" || JSON.stringify(entry).toLowerCase().includes(wanted)));
  drawTable(at("entries"), columns, found.slice(0, MOST), {
    key: entry => entry.time, none: wanted === "" ? NONE[kind] : "No record contains this."
  });
  say("more", found.length > MOST ? "… and " + number(found.length - MOST) + " older ones" : "");
}

at("filter").addEventListener("input", draw);
at("filter").addEventListener("submit", event => event.preventDefault());

keepFresh(async () => {
  ({ entries } = await ask("audit"));
  draw();
});
