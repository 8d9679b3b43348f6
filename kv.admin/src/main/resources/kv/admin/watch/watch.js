// Shows changes as they happen. A pause ends the connection and continues later at the same revision,
// so that no change is missed.

import { follow } from "../frame/api.js";
import { markBlanks } from "../frame/blanks.js";
import { at, element, explain, fill, input, onSubmit, say } from "../frame/dom.js";
import { count, number } from "../frame/format.js";
import { keyLink, parameter, shown } from "../frame/key.js";
import { drawTable } from "../frame/table.js";

/** @typedef {import("../frame/key.js").Blob} Blob */
/** @typedef {{revision: number, kind: string, key: Blob, value: Blob, previous?: Blob}} Change */

const MOST = 200;
const DRAW_EVERY_MS = 250;

/** The newest changes, the newest first. @type {Change[]} */
let changes = [];
let received = 0;
/** The revision after the last one received; 0 before the first response. */
let next = 0;
let running = false;
let drawing = false;
let stop = () => {};
/** The prefix when it was submitted; the field may have changed since. */
let prefix = "";

/** A single key may be in the address, in a link from another page. */
const query = new URLSearchParams(location.search);
/** @type {Blob | undefined} */
let key = query.has("key64") ? { base64: query.get("key64") ?? "" }
  : query.has("key") ? { text: query.get("key") ?? "" } : undefined;

function start() {
  stop();
  running = true;
  say("pause", "Pause");
  stop = follow("watch", () => ({
    ...(key ? parameter("key", key) : { prefix }),
    text: input("filter").value,
    previous: input("previous").checked, ...(next > 0 && { revision: next })
  }), {
    event: receive,
    lost: () => say("state", "The connection was interrupted. It continues at revision " + next + "."),
    refused: error => {
      running = false;
      explain(error);
      next = 0;
      say("state", "Stopped.");
      say("pause", "Continue");
    }
  });
}

/** @param {{revision: number, count: number, changes: Change[]}} event */
function receive(event) {
  next = event.revision + 1;
  received += event.count;
  changes = [...event.changes.toReversed(), ...changes].slice(0, MOST);
  if (drawing) return;
  drawing = true;
  setTimeout(() => {
    drawing = false;
    draw();
  }, DRAW_EVERY_MS);
}

function draw() {
  const filter = input("filter").value;
  if (running && next > 0) {
    fill("state", markBlanks(key ? "Watching " + shown(key) : "Watching"), ". " + count(received, "change")
      + " up to revision " + number(next - 1)
      + (received > MOST ? "; the newest " + MOST + " are shown." : "."));
  }
  const previous = input("previous").checked;
  drawTable(at("changes"), [
    { title: "Revision", cell: change => String(change.revision) },
    { title: "Change", cell: change => element("span", { class: "role", "data-role": change.kind }, change.kind) },
    { title: "Key", type: "preview", cell: change => keyLink(change.key) },
    { title: "Value", type: "preview", cell: change => change.kind === "deleted" && !previous ? "" : [
      ...(change.previous ? [element("del", {}, shown(change.previous)), " "] : []), shown(change.value)] }
  ], changes, { key: change => change.revision + shown(change.key), none: filter ? "no such change" : "no change yet" });
}

function pause() {
  stop();
  running = false;
  say("pause", "Continue");
  say("state", "Paused at revision " + number(next - 1) + ".");
}

function clear() {
  changes = [];
  received = 0;
  draw();
}

onSubmit("watched", () => {
  key = undefined;
  prefix = input("prefix").value;
  next = 0;
  clear();
  start();
});
input("filter").addEventListener("input", () => {
  // The server filters the changes that follow. Those that are here already are filtered once.
  const filter = input("filter").value;
  changes = changes.filter(change => shown(change.key).includes(filter) || shown(change.value).includes(filter));
  received = changes.length;
  draw();
  if (running) start();
});
input("previous").addEventListener("change", () => running && start());
at("pause").addEventListener("click", () => running ? pause() : start());
at("clear").addEventListener("click", clear);
draw();
start();
