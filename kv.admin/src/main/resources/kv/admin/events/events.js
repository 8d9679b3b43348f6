// The timeline of the cluster.

import { ask } from "../frame/api.js";
import { markBlanks } from "../frame/blanks.js";
import { at, element, input, say } from "../frame/dom.js";
import { moment, number } from "../frame/format.js";
import { drawTable } from "../frame/table.js";
import { keepFresh, missing } from "../cluster/page.js";

/** @typedef {{time: string, kind: string, trouble: boolean, sentence: string, seenBy: string[]}} ClusterEvent */

const MOST = 200;

/** @type {ClusterEvent[]} */
let events = [];

function draw() {
  const wanted = input("text").value.toLowerCase();
  const found = events.filter(event => (event.trouble || !input("troubles").checked)
    && (event.kind + " " + event.sentence).toLowerCase().includes(wanted));
  drawTable(at("events"), [
    { title: "Time", cell: event => element("time", { datetime: event.time }, moment(event.time)) },
    { title: "Kind", type: "unbroken", cell: event => element("span", { class: "role", "data-role": event.trouble ? "warning" : "" }, event.kind) },
    { title: "Event", type: "wide", cell: event => markBlanks(event.sentence) },
    { title: "Seen by", type: "witnesses", cell: event => event.seenBy.join(", ") }
  ], found.slice(0, MOST), { key: event => event.time + event.sentence,
    none: events.length > 0 ? "No event matches." : "No member has reported an event." });
  say("more", found.length > MOST ? "… and " + number(found.length - MOST) + " older ones, which the search finds" : "");
}

at("filter").addEventListener("input", draw);
at("filter").addEventListener("submit", event => event.preventDefault());

keepFresh(async () => {
  const timeline = await ask("events");
  ({ events } = timeline);
  say("unknown", [missing(timeline.unknown), ...timeline.clocks].join(" ").trim());
  draw();
});
