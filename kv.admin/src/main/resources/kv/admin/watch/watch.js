// Shows changes as they happen. A pause ends the connection and continues later at the same revision,
// so that no change is missed. The filter only hides rows.

import { follow } from "../frame/api.js";
import { markBlanks } from "../frame/blanks.js";
import { at, element, explain, fill, input, onSubmit, say } from "../frame/dom.js";
import { count, number } from "../frame/format.js";
import { Fault } from "../frame/http.js";
import { keyLink, parameter, shown } from "../frame/key.js";
import { drawTable } from "../frame/table.js";

/** @typedef {import("../frame/key.js").Blob} Blob */
/**
 * @typedef {{revision: number, kind: string, key: Blob, value: Blob, previous?: Blob, matches: boolean, found?: string}} Change
 *   `found` is a text that the server has found in the key or the whole value
 */

const MOST = 200;
const DRAW_EVERY_MS = 250;

/** The newest changes, and the newest that match the filter; the newest first. @type {Change[]} */
let changes = [];
let received = 0;
/** The revision after the last one received; 0 before the first response. */
let next = 0;
/** The first revision that a compaction has kept from the page, until the watch continues. */
let missedFrom = 0;
/** @type {"connecting" | "watching" | "interrupted" | "paused" | "stopped"} */
let state = "connecting";
let drawing = false;
let stop = () => {};
/** The prefix when it was submitted; the field may have changed since. */
let prefix = "";

/** A single key may be in the address, in a link from another page. */
const query = new URLSearchParams(location.search);
/** @type {Blob | undefined} */
let key = query.has("key64") ? { base64: query.get("key64") ?? "" }
  : query.has("key") ? { text: query.get("key") ?? "" } : undefined;

const isRunning = () => state !== "paused" && state !== "stopped";

/** @param {typeof state} entered */
function enter(entered) {
  state = entered;
  draw();
}

function start() {
  stop();
  if (!isRunning()) explain(undefined);
  const text = input("filter").value;
  stop = follow("watch", () => ({
    ...(key ? parameter("key", key) : { prefix }), text, all: true,
    previous: input("previous").checked, ...(next > 0 && { revision: next })
  }), { event: event => receive(event, text), lost: () => enter("interrupted"), refused: onRefusal });
  enter(isRunning() ? state : "connecting");
}

/** @param {unknown} error */
function onRefusal(error) {
  if (error instanceof Fault && error.message.startsWith("A compaction")) {
    missedFrom ||= next;
    next = 0;
  } else {
    explain(error);
  }
  enter("stopped");
}

/** @param {Change} change */
function isVisible(change) {
  const filter = input("filter").value;
  return [change.found ?? "", shown(change.key), change.value.text ?? ""].some(text => text.includes(filter));
}

/** @param {{revision: number, count: number, changes: Change[]}} event @param {string} text the filter that the server knows */
function receive(event, text) {
  if (missedFrom > 0) {
    at("gaps").append("The changes of revisions " + number(missedFrom) + " to " + number(event.revision) + " are missing here, because of a compaction. ");
    missedFrom = 0;
  }
  state = "watching";
  next = event.revision + 1;
  received += event.count;
  const arrived = event.changes.map(change => ({ ...change, found: change.matches ? text : "" })).reverse();
  let matchCount = 0;
  if (arrived.length > 0) changes = [...arrived, ...changes].filter((change, i) => isVisible(change) && ++matchCount <= MOST || i < MOST);
  if (drawing) return;
  drawing = true;
  setTimeout(() => {
    drawing = false;
    draw();
  }, DRAW_EVERY_MS);
}

/** @param {number} rowCount */
function describe(rowCount) {
  const position = next > 0 ? " at revision " + number(next - 1) + "." : ".";
  const rows = input("filter").value ? "; the filter shows " + number(rowCount) : received > MOST ? "; the newest " + MOST + " are shown" : "";
  return {
    connecting: ["Connecting."],
    watching: [markBlanks(key ? "Watching " + shown(key) : "Watching"), ". " + count(received, "change") + " up to revision " + number(next - 1) + rows + "."],
    interrupted: ["The connection was interrupted" + position + " The watch continues when it is back."],
    paused: ["Paused" + position],
    stopped: [missedFrom > 0 ? "Stopped: a compaction has removed changes from revision " + number(missedFrom)
      + " on. The page History has those that are still stored." : "Stopped" + position]
  }[state];
}

function draw() {
  const rows = changes.filter(isVisible).slice(0, MOST);
  fill("state", ...describe(rows.length));
  say("pause", isRunning() ? "Pause" : missedFrom > 0 ? "Continue from now" : "Continue");
  const previous = input("previous").checked;
  drawTable(at("changes"), [
    { title: "Revision", cell: change => String(change.revision) },
    { title: "Change", cell: change => element("span", { class: "role", "data-role": change.kind }, change.kind) },
    { title: "Key", type: "preview", cell: change => keyLink(change.key) },
    { title: "Value", type: "preview", cell: change => change.kind === "deleted" && !previous ? "" : [
      ...(change.previous ? [element("del", {}, shown(change.previous)), " "] : []), shown(change.value)] }
  ], rows, { key: change => change.revision + shown(change.key), none: changes.length > 0 ? "no such change" : "no change yet" });
}

function pause() {
  stop();
  enter("paused");
}

function clear() {
  changes = [];
  received = 0;
  fill("gaps");
  draw();
}

onSubmit("watched", () => {
  key = undefined;
  prefix = input("prefix").value;
  next = missedFrom = 0;
  state = "connecting";
  clear();
  start();
});
// The server searches the whole values of the changes that follow. The page has only their beginnings.
input("filter").addEventListener("input", () => isRunning() ? start() : draw());
// Enter would submit the form, which starts a new watch.
input("filter").addEventListener("keydown", event => event.key === "Enter" && event.preventDefault());
input("previous").addEventListener("change", () => isRunning() && start());
at("pause").addEventListener("click", () => isRunning() ? pause() : start());
at("clear").addEventListener("click", clear);
// A server that hangs does not close the connection.
window.addEventListener("disconnected", () => {
  if (state !== "watching") return;
  state = "interrupted";
  start();
});
start();
