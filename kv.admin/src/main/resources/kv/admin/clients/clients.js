// Who uses the cluster, by user, address and key prefix, and the limits that slow a client down.

import { ask, change } from "../frame/api.js";
import { markBlanks } from "../frame/blanks.js";
import { askUser } from "../frame/dialog.js";
import { at, button, element, fill, run, say } from "../frame/dom.js";
import { bytes, millis, number, rate } from "../frame/format.js";
import { drawTable } from "../frame/table.js";
import { linksOf } from "../cluster/links.js";
import { keepFresh, missing, reporter } from "../cluster/page.js";
import { exactSize, followPresent } from "../cluster/setting.js";

/**
 * @typedef {object} Row
 * @property {string} name
 * @property {number} requests
 * @property {number} receivedBytes
 * @property {number} sentBytes
 * @property {number} busySeconds
 * @property {number} errors
 * @property {number} watchers
 * @property {string} user
 * @property {string} address
 * @property {string[]} members
 */
/** @typedef {{kind: string, name: string, requests?: number, bytes?: number}} Rule */
/** @typedef {Rule & {members: string[], refused: number}} Limit */
/** @typedef {"users" | "addresses" | "prefixes"} View */
/**
 * @typedef {Record<View, {rows: Row[], errorPerSecond: number}>
 *   & {flood?: {sentence: string, suggested: Rule} & import("../cluster/links.js").Links, unknown: string[]}} Traffic
 */

const EVERY_MS = 3000;
const MOST = 100;
/** The title of each view, the kind of its limits, and what an empty name stands for. */
const VIEWS = {
  addresses: { title: "Address", kind: "address", nameless: "inside the member" },
  users: { title: "User", kind: "user", nameless: "without login" },
  prefixes: { title: "Prefix", kind: "", nameless: "no key" }
};

/** @type {View} */
let view = "addresses";
/** @type {Traffic | undefined} */
let traffic;

const apply = reporter(() => refresh());

/** @returns {import("../frame/table.js").Column<Row>[]} */
function columns() {
  const { title, kind, nameless } = VIEWS[view];
  const others = (/** @type {Row} */ row) => [view === "users" ? "" : row.user, view === "addresses" ? "" : row.address,
    row.members.length > 0 ? "at " + row.members.join(", ") : ""].filter(Boolean).join(" · ");
  return [
    { title, type: "wide", cell: row => [element("span", { class: row.name ? "code" : "empty" }, markBlanks(row.name) || nameless),
      element("small", {}, others(row))] },
    { title: "Requests", type: "number", cell: row => rate(row.requests) },
    { title: "Received", type: "number", cell: row => bytes(row.receivedBytes) },
    { title: "Sent", type: "number", cell: row => bytes(row.sentBytes) },
    { title: "Time", help: "From request to response, of all its calls together", type: "number", cell: row => millis(1000 * row.busySeconds) },
    { title: "Errors", type: "number", cell: row => rate(row.errors) },
    { title: "Watchers", help: "Their number now", type: "number", cell: row => number(row.watchers) },
    { title: "Actions", type: "actions writes", cell: ({ name }) => kind && name
      && button("Limit", () => setLimit({ kind, name }), { "aria-label": "Limit " + name }) }];
}

function drawTraffic() {
  if (!traffic) return;
  const { rows, errorPerSecond } = traffic[view];
  drawTable(at("traffic"), columns(), rows.slice(0, MOST),
    { key: row => row.name, none: traffic.unknown.length > 0 ? "No member has reported requests." : "There are no requests." });
  say("inexact", errorPerSecond === 0 ? ""
    : "There are more names than the members keep: each may lack up to " + rate(errorPerSecond) + " requests or KiB.");
  say("unknown", missing(traffic.unknown));
  fill("flood-sentence", ...traffic.flood ? [traffic.flood.sentence, linksOf(traffic.flood)] : []);
  at("flood").hidden = !traffic.flood;
}

/** @param {View} next */
function choose(next) {
  view = next;
  [...at("views").children].forEach((tab, i) => tab.setAttribute("aria-pressed", String(Object.keys(VIEWS)[i] === view)));
  at("traffic").replaceChildren();
  drawTraffic();
}

/** @param {Rule} rule whom to limit, which the user chooses if it has no name, and the rates to suggest */
async function setLimit(rule) {
  /** @type {{limits: Limit[]}} */
  const { limits } = await ask("clients/limits");
  const kind = element("select", { name: "kind" }, element("option", {}, "address"), element("option", {}, "user"));
  const name = element("input", { name: "name", value: rule.name, autocomplete: "off", spellcheck: "false" });
  const requests = element("input", { name: "requests", inputmode: "numeric", autocomplete: "off", placeholder: "no limit" });
  const size = element("input", { name: "size", autocomplete: "off", placeholder: "no limit" });
  kind.value = rule.kind;
  // Another name would leave the first limit in place.
  kind.disabled = name.readOnly = rule.name !== "";
  (rule.name ? requests : name).autofocus = true;
  const present = followPresent([kind, name], [requests, size], () => {
    const limit = limits.find(one => one.kind === kind.value && one.name === name.value);
    return limit && [String(limit.requests ?? ""), exactSize(limit.bytes)];
  });
  if (rule.requests !== undefined) requests.value = String(rule.requests);
  if (rule.bytes !== undefined) size.value = exactSize(rule.bytes);
  const action = () => apply(change("clients/limit", { kind: kind.value, name: name.value,
    ...requests.value && { requests: requests.value }, ...size.value && { bytes: size.value } }));
  await askUser("Limit a client", [
    element("p", { class: "quiet" }, "Each member refuses what exceeds the limit there. 0 requests block the client. Its leases are still renewed."),
    element("div", { class: "row" }, element("label", {}, "Kind", kind), element("label", {}, "Name or address", name)),
    element("div", { class: "row" }, element("label", {}, "Requests per second", requests),
      element("label", {}, "Bytes per second, such as 1MiB", size)), present],
  { accept: "Set the limit", ready: () => name.value !== "" && requests.value + size.value !== "", action });
}

/** @param {{limits: Limit[], members: string[], unknown: string[]}} known */
function drawLimits({ limits, members, unknown }) {
  drawTable(at("limits"), [
    { title: "Client", type: "wide", cell: limit => [limit.kind + " ", element("span", { class: "code" }, limit.name),
      element("small", members.every(member => limit.members.includes(member)) ? {} : { class: "fault" }, "at " + limit.members.join(", "))] },
    { title: "Requests/s", type: "number", cell: limit => limit.requests === 0 ? "blocked" : number(limit.requests) },
    { title: "Bytes/s", type: "number", cell: limit => bytes(limit.bytes) },
    { title: "Refused", type: "number", cell: limit => number(limit.refused) },
    { title: "Actions", type: "actions writes", cell: limit => [
      button("Change", () => setLimit({ kind: limit.kind, name: limit.name }), { "aria-label": "Change the limit of " + limit.name }),
      button("Lift", () => apply(change("clients/lift", { kind: limit.kind, name: limit.name })), { "aria-label": "Lift the limit of " + limit.name })] }
  ], limits, { key: limit => JSON.stringify([limit.kind, limit.name, limit.requests, limit.bytes]),
    none: unknown.length > 0 ? "No member has reported a limit." : "There are no limits." });
}

at("views").append(...Object.entries(VIEWS).map(([name, { title }]) =>
  button("By " + title.toLowerCase(), () => choose(/** @type {View} */ (name)))));
choose(view);
at("add").addEventListener("click", () => run(null, () => setLimit({ kind: "address", name: "" })));
at("stop").addEventListener("click", () => run(null, () => traffic?.flood && setLimit(traffic.flood.suggested)));

const refresh = keepFresh(async () => {
  const [now, limits] = await Promise.all([ask("clients"), ask("clients/limits")]);
  traffic = now;
  drawTraffic();
  drawLimits(limits);
}, EVERY_MS);
