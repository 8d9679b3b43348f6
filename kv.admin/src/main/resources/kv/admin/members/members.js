// The members of the cluster, and changes of the membership.

import { ask, change, changeIfConfirmed } from "../frame/api.js";
import { at, button, element, input, onSubmit } from "../frame/dom.js";
import { count, millis, number } from "../frame/format.js";
import { drawTable } from "../frame/table.js";
import { byName, keepFresh, reporter } from "../cluster/page.js";
import { rememberName, showStarts } from "./start.js";

/**
 * @typedef {object} Member
 * @property {string} id
 * @property {string} name
 * @property {string} role
 * @property {string[]} clientUrls
 * @property {string} [version]
 * @property {string} [release]
 * @property {number} [lag]
 * @property {number} [syncMillis]
 * @property {number} [commitMillis]
 * @property {Record<string, number>} tripMillis
 * @property {string} [certificateExpiry]
 * @property {string} [silence]
 */

const DAY_MS = 86_400_000;
const SLOW_SYNC_MS = 10;

/** A percentile. The server's histograms have no bounds below a millisecond. @param {number | undefined} ms */
const time = ms => ms === undefined ? "–" : ms < 1 ? "< 1 ms" : millis(ms);

/** @param {Member} member */
function sync({ syncMillis }) {
  return syncMillis && syncMillis > SLOW_SYNC_MS
    ? element("span", { class: "slow" }, millis(syncMillis), element("small", {}, "slow"))
    : time(syncMillis);
}

/** @param {Member} member */
function certificate(member) {
  if (member.certificateExpiry === undefined) return "–";
  const days = Math.floor((Date.parse(member.certificateExpiry) - Date.now()) / DAY_MS);
  return days < 0 ? element("span", { class: "fault" }, "expired")
    : element("span", days < 30 ? { class: "fault" } : {}, count(days, "day"));
}

/** @param {Member} member */
function trips(member) {
  const all = Object.entries(member.tripMillis);
  return all.length === 0 ? "–"
    : all.map(([other, ms]) => element("span", { class: "line" }, "to " + other + ": " + millis(ms)));
}

/** @param {Member} member */
function actions(member) {
  const { id } = member;
  const all = [];
  if (member.role === "learner") {
    all.push(button("Promote", () => apply(change("members/promote", { id }))));
  }
  if (member.role === "follower") {
    all.push(button("Make leader", () => apply(change("members/lead", { id }))));
  }
  all.push(button("Remove", () => apply(changeIfConfirmed("members/remove", { id })),
    { "aria-label": "Remove " + (member.name || id) }));
  return all;
}

const apply = reporter(() => refresh());

/** @type {import("../frame/table.js").Column<Member>[]} */
const columns = [
  { title: "Name", cell: member => element("span", {}, member.name || "not started",
    element("small", {}, member.clientUrls.join(", ")), element("small", { class: "id" }, member.id)) },
  { title: "Role", cell: member => element("span", {},
    element("span", { class: "role", "data-role": member.role }, member.role),
    ...(member.silence === undefined || member.role === "not started" ? [] : [element("small", { class: "fault" }, member.silence)])) },
  { title: "Version", cell: member => member.release ? "kvd " + member.release : member.version ?? "–" },
  { title: "Lag", help: "Log entries of the leader that this member has not received yet", type: "number", cell: member => number(member.lag) },
  { title: "Disk write", help: "Time to make the log durable (fsync)", type: "number", cell: sync },
  { title: "Commit", help: "Time to commit changes to the storage engine", type: "number", cell: member => time(member.commitMillis) },
  { title: "Round trip", type: "number", cell: trips },
  { title: "Certificate", help: "Time until its first certificate expires", type: "number", cell: certificate },
  { title: "Actions", type: "actions writes only-root", cell: actions }
];

const refresh = keepFresh(async () => {
  /** @type {{members: Member[]}} */
  const { members } = await ask("members");
  const secure = members.some(member => member.clientUrls.some(url => url.startsWith("https:")));
  at("with-init").hidden = !secure;
  input("urls").placeholder = (secure ? "https" : "http") + "://10.0.0.4:2380";
  drawTable(at("members"), columns, byName(members), { key: member => member.id, none: "no members" });
  await showStarts(members.filter(member => member.role === "not started").map(member => member.id));
});

onSubmit("add", async () => {
  const name = input("name").value;
  const added = await changeIfConfirmed("members/add", { name, peerUrls: input("urls").value, learner: input("learner").checked });
  if (!added) return;
  rememberName(added.id, name);
  /** @type {HTMLFormElement} */ (at("add")).reset();
  await refresh();
  document.getElementById("start-" + added.id)?.scrollIntoView({ block: "nearest" });
});
