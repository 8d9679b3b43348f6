// Leases with the time that they have left. The time counts down between two readings. The fragment of
// the URL is the first text to search for.

import { ask, change, changeIfConfirmed } from "../frame/api.js";
import { markBlanks } from "../frame/blanks.js";
import { at, button, element, fill, input, onSubmit, report, say } from "../frame/dom.js";
import { count, duration, number } from "../frame/format.js";
import { Fault } from "../frame/http.js";
import { fragment, fromFragment, keyLink, shown } from "../frame/key.js";
import { drawTable } from "../frame/table.js";
import { keepFresh, searchPace } from "../cluster/page.js";

/** @typedef {import("../frame/key.js").Blob} Blob */
/** @typedef {{id: string, granted: number, remaining: number, refusal?: string, keys?: number, key?: Blob, lock?: Blob}} Lease */

/** @type {Lease[]} */
let leases = [];
let readAt = 0;
/** The lease whose keys are shown; empty for none. */
let chosen = "";

const EVERY_MS = 10_000;
const TYPING_MS = 200;

const pace = searchPace();

/** A lease may be renewed at any time, so it is read again long before its time would be up. */
const pauseMs = () => pace.pauseMs(Math.max(1000, Math.min(EVERY_MS, ...leases.map(lease => lease.remaining * 1000 / 3))));

/** Such as 1:02:03, so that the time visibly counts down. @param {number} seconds */
function clock(seconds) {
  return seconds >= 86_400 ? duration(seconds) : new Date(seconds * 1000).toISOString().slice(11, 19).replace(/^00:0?|^0/, "");
}

/** @param {Lease} lease */
function remaining(lease) {
  const left = lease.remaining - Math.floor((Date.now() - readAt) / 1000);
  if (left < 0) return element("span", { class: "empty" }, "not known");
  return element("span", {}, left === 0 ? "< 0:01" : clock(left),
    element("meter", { min: "0", max: "1", value: String(left / (lease.granted || 1)), "aria-label": "remaining time" }));
}

/** @param {Lease} lease */
function keysOf({ key, keys = 0, refusal, lock }) {
  return [key ? keyLink(key) : element("span", { class: "empty" }, refusal ? "" : "none"), keys > 1 ? " and " + number(keys - 1) + " more" : "",
    refusal ? element("small", {}, "has keys that you may not read") : "",
    lock ? element("small", {}, element("a", { href: "locks" + fragment(lock) }, "See who holds ", markBlanks(shown(lock)))) : ""];
}

/** @type {import("../frame/table.js").Column<Lease>[]} */
const columns = [
  { title: "Lease", cell: lease => element("code", {}, lease.id) },
  { title: "Keys", type: "wide", cell: keysOf },
  { title: "Remaining", type: "number", cell: remaining },
  { title: "Lasts", type: "number", cell: lease => duration(lease.granted) },
  { title: "Actions", type: "actions", cell: lease => lease.refusal ? "" : [
    button("Keys", () => showKeys(lease.id), { "aria-label": "Keys of lease " + lease.id }),
    button("Revoke", () => revoke(lease.id), { class: "writes", "aria-label": "Revoke lease " + lease.id })] }
];

function draw() {
  if (readAt === 0) return;
  drawTable(at("leases"), columns, leases,
    { key: lease => lease.id, none: input("text").value === "" ? "There are no leases." : "No lease has this in its ID or its keys." });
}

/** @param {string} id */
async function showKeys(id) {
  chosen = id;
  await readKeys();
  at("chosen").scrollIntoView({ block: "nearest" });
}

async function readKeys() {
  const id = chosen;
  const { total, keys, refusal } = await ask("leases/keys", { id }).catch(error => {
    if (error instanceof Fault && [403, 404].includes(error.status)) return { total: 0, keys: [], refusal: error.message };
    throw error;
  });
  if (id !== chosen) return;
  at("chosen").hidden = false;
  say("lease", id);
  const lines = keys.map(keyLink).map((/** @type {Node} */ link) => element("li", {}, link));
  if (total === 0) lines.push(element("li", { class: "empty" }, refusal ?? "no keys"));
  if (total > keys.length) lines.push(element("li", { class: "empty" }, "… and " + number(total - keys.length) + " more"));
  fill("keys", ...lines);
}

/** @param {string} id */
async function revoke(id) {
  if (!await changeIfConfirmed("leases/revoke", { id })) return;
  chosen = "";
  at("chosen").hidden = true;
  report("Lease " + id + " has ended.");
  await refresh();
}

input("text").value = fromFragment().text ?? "";

const refresh = keepFresh(async () => {
  const text = input("text").value;
  const page = await pace.timed(ask("leases", { text }));
  if (text !== input("text").value) return;
  leases = page.leases;
  readAt = Date.now();
  say("more", (page.complete ? "" : "These are " + leases.length + " of " + count(page.total, "lease") + ". Search for others by ID or key. ")
    + (page.narrowed ? "Only the leases of keys that you may read are listed." : ""));
  draw();
  if (chosen) await readKeys();
}, pauseMs);

/** @type {number | undefined} */
let typing;
input("text").addEventListener("input", () => {
  clearTimeout(typing);
  typing = setTimeout(refresh, TYPING_MS);
});

setInterval(() => document.hidden || draw(), 1000);

onSubmit("grant", async () => {
  const lease = await change("leases/grant", { seconds: input("seconds").value });
  report("Lease " + lease.id + " exists for " + duration(lease.seconds) + ".");
  await refresh();
});
