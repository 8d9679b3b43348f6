// Leases with the time that they have left. The time counts down between two readings.

import { ask, change, changeIfConfirmed } from "../frame/api.js";
import { at, button, element, fill, input, onSubmit, report, say } from "../frame/dom.js";
import { count, duration, number } from "../frame/format.js";
import { keyLink, shown } from "../frame/key.js";
import { drawTable } from "../frame/table.js";
import { keepFresh } from "../cluster/page.js";

/** @typedef {{id: string, granted?: number, remaining?: number, refusal?: string, keys?: number,
 *   key?: import("../frame/key.js").Blob}} Lease */

/** @type {Lease[]} */
let leases = [];
let readAt = 0;

const EVERY_MS = 10_000;

/** The server looks for ids among all leases, the page for keys among those that it has. */
const digits = () => /^[0-9a-f]{4,16}$/.exec(input("text").value)?.[0] ?? "";

/** Such as 1:02:03, so that the time visibly counts down. @param {number} seconds */
function clock(seconds) {
  return seconds >= 86_400 ? duration(seconds) : new Date(seconds * 1000).toISOString().slice(11, 19).replace(/^00:0?|^0/, "");
}

/** @param {Lease} lease */
function remaining(lease) {
  if (lease.remaining === undefined) return element("span", { class: "fault" }, lease.refusal ?? "–");
  const left = Math.max(0, lease.remaining - Math.floor((Date.now() - readAt) / 1000));
  return element("span", {}, left === 0 ? "expires" : clock(left),
    element("meter", { min: "0", max: "1", value: String(left / (lease.granted || 1)), "aria-label": "remaining time" }));
}

/** @type {import("../frame/table.js").Column<Lease>[]} */
const columns = [
  { title: "Lease", cell: lease => element("code", {}, lease.id) },
  { title: "Keys", type: "wide", cell: ({ key, keys = 0, refusal }) => key
    ? [keyLink(key), keys > 1 ? " and " + number(keys - 1) + " more" : ""] : element("span", { class: "empty" }, refusal ? "–" : "none") },
  { title: "Remaining", type: "number", cell: remaining },
  { title: "Lasts", type: "number", cell: lease => lease.granted === undefined ? "–" : duration(lease.granted) },
  { title: "Actions", type: "actions", cell: lease => [
    button("Keys", () => showKeys(lease.id), { "aria-label": "Keys of lease " + lease.id }),
    button("Revoke", () => revoke(lease.id), { class: "writes", "aria-label": "Revoke lease " + lease.id })] }
];

function draw() {
  if (readAt === 0) return;
  const text = input("text").value;
  drawTable(at("leases"), columns, leases.filter(lease => lease.id.includes(text) || lease.key && shown(lease.key).includes(text)),
    { key: lease => lease.id, none: text === "" ? "There are no leases." : "No lease has this in its id or its first key." });
}

/** @param {string} id */
async function showKeys(id) {
  const { total, keys } = await ask("leases/keys", { id });
  at("chosen").hidden = false;
  say("lease", id);
  const lines = keys.map(keyLink).map((/** @type {Node} */ link) => element("li", {}, link));
  if (total === 0) lines.push(element("li", { class: "empty" }, "no keys"));
  if (total > keys.length) lines.push(element("li", { class: "empty" }, "… and " + number(total - keys.length) + " more"));
  fill("keys", ...lines);
  at("chosen").scrollIntoView({ block: "nearest" });
}

/** @param {string} id */
async function revoke(id) {
  if (!await changeIfConfirmed("leases/revoke", { id })) return;
  at("chosen").hidden = true;
  report("Lease " + id + " has ended.");
  await refresh();
}

const refresh = keepFresh(async () => {
  const page = await ask("leases", { digits: digits() });
  leases = page.leases;
  readAt = Date.now();
  say("more", page.total > leases.length ? "The first " + leases.length + " of " + count(page.total, "lease") + "." : "");
  draw();
}, EVERY_MS);

let asked = "";
input("text").addEventListener("input", () => {
  if (digits() === asked) draw();
  else refresh();
  asked = digits();
});

setInterval(() => document.hidden || draw(), 1000);

onSubmit("grant", async () => {
  const lease = await change("leases/grant", { seconds: input("seconds").valueAsNumber });
  report("Lease " + lease.id + " exists for " + duration(lease.seconds) + ".");
  await refresh();
});
