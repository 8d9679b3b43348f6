// Locks and elections, each with its holder and its waiters in order. The fragment of the URL is the prefix.

import { ask, changeIfConfirmed } from "../frame/api.js";
import { markBlanks } from "../frame/blanks.js";
import { at, button, element, input, onSubmit, report, say } from "../frame/dom.js";
import { count, number } from "../frame/format.js";
import { fragment, fromFragment, keyLink, parameter, shown } from "../frame/key.js";
import { drawTable } from "../frame/table.js";
import { keepFresh, searchPace } from "../cluster/page.js";

/** @typedef {import("../frame/key.js").Blob} Blob */
/** @typedef {{role: string, key: Blob, lease?: string, created: number, value: Blob}} Place */
/** @typedef {{name: Blob, length: number, queue: Place[]}} Lock */
/** @typedef {Place & {lock: Lock, position: number}} Row */

const EVERY_MS = 5000;

/** @param {Place[]} places */
const waitersIn = places => places.filter(place => place.role === "waiter").length;

/** @param {Row} row */
function name({ lock, position }) {
  const text = markBlanks(shown(lock.name));
  if (position > 0) return element("span", { class: "code empty" }, text);
  const unlisted = lock.length - lock.queue.length;
  const waiting = waitersIn(lock.queue) + unlisted;
  return [element("span", { class: "code" }, text), element("small", {}, (waiting === 0 ? "nobody waits" : number(waiting) + " waiting")
    + (unlisted > 0 ? ", the last " + number(unlisted) + " not listed" : ""))];
}

/** @param {Row} row */
function state({ role, lock, position, key }) {
  if (role === "foreign") {
    return [element("span", { class: "role", "data-role": "warning" }, "other key"),
      element("small", {}, keyLink(key), " blocks all later ones")];
  }
  return role === "holder" ? element("span", { class: "role", "data-role": "leader" }, "holder")
    : element("span", { class: "role" }, "waiter " + waitersIn(lock.queue.slice(0, position + 1)));
}

/** @type {import("../frame/table.js").Column<Row>[]} */
const columns = [
  { title: "Name", type: "url", cell: name },
  { title: "State", cell: state },
  { title: "Lease", cell: ({ lease }) => lease ? element("a", { href: "leases#" + lease, class: "code unbroken" }, lease) : "–" },
  { title: "Value", type: "url", help: "The candidates of an election name themselves here",
    cell: ({ value }) => element("span", { class: "code" }, markBlanks(shown(value)) || "–") },
  { title: "Since revision", type: "number", cell: row => number(row.created) },
  { title: "Actions", type: "actions writes", cell: ({ role, lease }) => role === "foreign" || !lease ? ""
    : button("Revoke", () => revoke(lease), { "aria-label": "Revoke lease " + lease }) }
];

/** @param {string} id */
async function revoke(id) {
  if (!await changeIfConfirmed("leases/revoke", { id })) return;
  report("Lease " + id + " has ended.");
  await refresh();
}

const pace = searchPace();

const refresh = keepFresh(async () => {
  const asked = location.hash;
  /** @type {{locks: Lock[], searched: number, complete: boolean, narrowed: boolean}} */
  const { locks, searched, complete, narrowed } = await pace.timed(ask("locks", parameter("prefix", fromFragment())));
  if (asked !== location.hash) return;
  drawTable(at("locks"), columns, locks.flatMap(lock => lock.queue.map((place, position) => ({ ...place, lock, position }))),
    { key: row => fragment(row.lock.name) + fragment(row.key), none: "No lock or election was found." });
  say("more", (complete ? "" : "There may be more: the search has stopped after " + count(searched, "key") + ". Type a longer prefix. ")
    + (narrowed ? "Only the keys that you may read were searched." : ""));
}, () => pace.pauseMs(EVERY_MS));

const showPrefix = () => { input("prefix").value = shown(fromFragment()); };
showPrefix();

onSubmit("search", () => {
  if (input("prefix").value !== shown(fromFragment())) history.pushState(null, "", fragment({ text: input("prefix").value }));
  return refresh();
});
window.addEventListener("hashchange", () => {
  showPrefix();
  refresh();
});
