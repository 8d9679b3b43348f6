// Shows the state of the cluster, which the server sends every two seconds, and the charts of the last
// hour.

import { changeIfConfirmed, follow } from "../frame/api.js";
import { markBlanks } from "../frame/blanks.js";
import { at, element, explain, fill, input, report, run, say } from "../frame/dom.js";
import { bytes, count, duration, millis, number, rate, zonedMoment } from "../frame/format.js";
import { request, urlOf } from "../frame/http.js";
import { fragment } from "../frame/key.js";
import { whoIsThere } from "../frame/login.js";
import { downSince } from "../frame/outage.js";
import { ownRights } from "../frame/rights.js";
import { drawTable } from "../frame/table.js";
import { linked, linksOf } from "../cluster/links.js";
import { byName } from "../cluster/page.js";
import { drawHour, markEvents } from "./hour.js";

/**
 * @typedef {object} Member
 * @property {string} id
 * @property {string} name
 * @property {string} role
 * @property {string[]} clientUrls
 * @property {string} [silence] the reason why it does not respond
 * @property {string} [downSince]
 * @property {string} [version]
 * @property {string} [release]
 * @property {number} [dbBytes]
 * @property {number} [dbUsedBytes]
 * @property {number} [quotaBytes]
 * @property {number} [quotaUsedBytes] what counts for the quota
 * @property {number} [appliedIndex]
 * @property {number} [lag]
 * @property {number} [trips] number of probes, whose round-trip times sum up to tripSeconds
 * @property {number} [tripSeconds]
 * @property {string[]} [errors]
 * @property {Record<string, number>} [calls] since its start, by method
 */
/** @typedef {import("../cluster/links.js").Links} Links */
/**
 * @typedef {{level: string, sentence: string, advice: string, commands?: string[], notes?: string[], noteLinks?: Links[]}
 *   & Links} Verdict
 */
/**
 * @typedef {object} Cluster
 * @property {string} id
 * @property {string} [answeringName]
 * @property {string} [leader]
 * @property {number} term
 * @property {number} revision
 * @property {number} [readMicros]
 * @property {string} [readFailure]
 */
/**
 * @typedef {object} Status
 * @property {number} atMs
 * @property {Verdict} verdict
 * @property {{sentence: string}} [backup]
 * @property {string[]} agreements
 * @property {Cluster} cluster
 * @property {Member[]} members
 * @property {{kind: string, member: string}[]} alarms
 * @property {Record<string, number | undefined>} figures
 * @property {string[]} missing what the server does not report
 */

const HOUR_EVERY_MS = 10_000;
const ADVICE_EVERY_MS = 30_000;
const MARKS = /** @type {Record<string, string>} */ ({
  healthy: "", concern: "(!) ", degraded: "(!!) ", down: "(down) "
});

/** The previous status. @type {Status | undefined} */
let earlier;
/** @type {Date | undefined} */
let lastAnswer;
let hourReadAt = 0;
let adviceReadAt = 0;
/** What the page Clients says about a flood. @type {{sentence: string} & Links | undefined} */
let flood;
// The member that serves this page.
let self = "";

/**
 * The increase of a counter. One that has decreased was reset by a restart.
 * @param {number | undefined} now
 * @param {number | undefined} then
 * @param {number} seconds
 */
function perSecond(now, then, seconds) {
  return now === undefined || then === undefined || now < then || seconds <= 0
    ? undefined : (now - then) / seconds;
}

/** The sum of the known numbers; undefined without any. @param {(number | undefined)[]} numbers */
function total(numbers) {
  const known = numbers.filter(one => one !== undefined);
  return known.length === 0 ? undefined : known.reduce((sum, one) => sum + one, 0);
}

/**
 * The calls per second that a member gets.
 * @param {Member} member @param {number} seconds @param {string} [method] all methods if it is missing
 */
function callRate(member, seconds, method) {
  const counted = (/** @type {Member | undefined} */ one) =>
    one?.calls && (method ? one.calls[method] ?? 0 : total([0, ...Object.values(one.calls)]));
  return perSecond(counted(member), counted(earlier?.members.find(other => other.id === member.id)), seconds);
}

/** A refusal says nothing about the cluster. @param {Cluster} cluster */
const isDenied = cluster => cluster.readFailure?.includes("permission denied");

/** @param {Verdict} verdict */
function drawVerdict(verdict) {
  const commands = verdict.commands ?? [];
  at("verdict").dataset.level = verdict.level;
  fill("sentence", markBlanks(verdict.sentence));
  fill("advice", ...linked(verdict.advice, verdict));
  at("advice").hidden = verdict.advice === "";
  fill("commands", ...commands.map(command => element("li", {}, element("code", {}, "kvsh " + command))));
  at("commands").hidden = commands.length === 0;
  fill("links", verdict.level === "healthy" || verdict.manual === "" ? "" : linksOf(verdict));
  fill("notes", ...(verdict.notes ?? []).map((note, i) => element("p", { class: "notice", "data-level": "concern" }, markBlanks(note),
    verdict.noteLinks ? linksOf(verdict.noteLinks[i]) : "")));
  document.title = MARKS[verdict.level] + (self ? self + " – " : "") + "kvd console";
}

/** @param {Status} now @param {number} seconds */
function drawCluster({ cluster, members, figures }, seconds) {
  say("leader", cluster.leader ?? "none");
  say("leader-note", count(members.length, "member"));
  say("term", number(cluster.term));
  say("term-note", figures.leaderChanges === undefined ? "" : count(figures.leaderChanges, "leader change"));
  say("revision", number(cluster.revision));
  const writes = perSecond(cluster.revision, earlier?.cluster.revision, seconds);
  say("revision-note", writes === undefined ? "" : rate(writes) + " writes/s in the cluster");
  const [read, note] = cluster.readMicros !== undefined ? [millis(cluster.readMicros / 1000), "confirmed by a quorum"]
    : isDenied(cluster) ? ["–", "your user may not test it"] : ["fails", cluster.readFailure?.replace("etcdserver: ", "") ?? ""];
  say("read", read);
  say("read-note", note);
}

/** Shows the largest database, and the size of a snapshot. @param {Status} now */
function drawSize({ members, figures }) {
  const [largest] = members.filter(member => member.dbBytes !== undefined)
    .sort((a, b) => (b.dbBytes ?? 0) - (a.dbBytes ?? 0));
  if (!largest) return;
  const quota = input("quota");
  quota.hidden = largest.quotaBytes === undefined;
  say("size", bytes(largest.dbBytes));
  say("size-note", bytes(largest.dbUsedBytes) + " in use"
    + (largest.quotaBytes === undefined ? "" : " of " + bytes(largest.quotaBytes) + " quota")
    + (figures.snapshotBytes === undefined ? "" : "; a snapshot takes about " + bytes(figures.snapshotBytes)));
  if (largest.quotaBytes) quota.value = String(Math.min(1, (largest.quotaUsedBytes ?? 0) / largest.quotaBytes));
}

/** The mean time of a log sync since the previous status, or since the start. @param {Status} now @param {number} seconds */
function drawSyncs({ figures }, seconds) {
  const syncs = perSecond(figures.fsyncs, earlier?.figures.fsyncs, seconds);
  const syncing = perSecond(figures.fsyncSeconds, earlier?.figures.fsyncSeconds, seconds);
  if (syncs && syncing !== undefined) {
    say("fsync", millis(1000 * syncing / syncs));
    say("fsync-note", rate(syncs) + " per second");
  } else if (figures.fsyncs && figures.fsyncSeconds !== undefined) {
    say("fsync", millis(1000 * figures.fsyncSeconds / figures.fsyncs));
    say("fsync-note", "mean since start");
  }
}

/** @param {Status} now @param {number} seconds */
function drawFigures({ figures }, seconds) {
  say("keys", number(figures.keys));
  say("keys-note", [figures.leases === undefined ? "" : count(figures.leases, "lease"),
    figures.watchers === undefined ? "" : count(figures.watchers, "watcher")].filter(Boolean).join(", "));
  say("memory", bytes(figures.residentBytes));
  const cpu = perSecond(figures.cpuSeconds, earlier?.figures.cpuSeconds, seconds);
  say("memory-note", [
    figures.startSeconds === undefined ? ""
      : "up " + duration(Math.max(0, Date.now() / 1000 - figures.startSeconds)),
    cpu === undefined ? "" : Math.round(cpu * 100) + " % CPU"].filter(Boolean).join(", "));
}

/** The mean round-trip time since the previous status, or since the start. @param {Member} member */
function roundTrip(member) {
  if (!member.trips || member.tripSeconds === undefined) return "–";
  const before = earlier?.members.find(other => other.id === member.id);
  const trips = member.trips - (before?.trips ?? 0);
  return millis(1000 * (trips > 0 ? (member.tripSeconds - (before?.tripSeconds ?? 0)) / trips
    : member.tripSeconds / member.trips));
}

/** @param {number} seconds @returns {import("../frame/table.js").Column<Member>[]} */
const memberColumns = seconds => [
  { title: "Name", cell: member => element("span", {}, member.name || "not started",
    element("small", { class: "id" }, member.id)) },
  { title: "Role", cell: member => element("span", { class: "role", "data-role": member.role }, member.role) },
  { title: "Client URL", type: "url", cell: member => element("span", {}, member.clientUrls.join(", ") || "–",
    ...(member.silence === undefined || member.role === "not started" ? [] : [element("small", { class: "fault" }, member.silence)])) },
  { title: "Version", cell: member => member.release ? "kvd " + member.release : member.version ?? "–" },
  { title: "Requests/s", type: "number", cell: member => rate(callRate(member, seconds)) },
  { title: "Database", type: "number", cell: member => bytes(member.dbBytes) },
  { title: "Applied", help: "The last log entry that this member has executed", type: "number", cell: member => number(member.appliedIndex) },
  { title: "Lag", help: "Log entries of the leader that this member has not received yet", type: "number", cell: member => number(member.lag) },
  { title: "Round trip", type: "number", cell: roundTrip }
];

/** @param {Status} now */
function drawAlarms({ alarms, members, cluster }) {
  const entries = alarms.map(alarm => alarm.kind + " on " + alarm.member);
  for (const member of members) {
    entries.push(...(member.errors ?? []).filter(error => !alarms.some(alarm => error.includes(alarm.kind)))
      .map(error => (member.name || member.id) + ": " + error));
  }
  fill("alarms", ...(entries.length === 0 ? [element("li", { class: "empty" }, cluster.readFailure && !isDenied(cluster) ? "not known while reads fail" : "none")]
    : entries.map(entry => element("li", { class: "fault" }, entry))));
}

/** @param {Status} now @param {number} seconds */
function drawCalls({ members }, seconds) {
  const counted = members.filter(member => member.calls);
  const sum = (/** @type {string} */ method) => total(counted.map(member => member.calls?.[method])) ?? 0;
  const methods = [...new Set(counted.flatMap(member => Object.keys(member.calls ?? {})))];
  say("rate", rate(total(counted.map(member => callRate(member, seconds)))));
  say("rate-note", counted.length === 0 ? "not available"
    : counted.length === members.length ? "to all members" : "to " + counted.length + " of " + count(members.length, "member"));
  drawTable(at("calls"), [
    { title: "Method", cell: method => method },
    { title: "Per second", type: "number", cell: method => rate(total(counted.map(member => callRate(member, seconds, method)))) },
    { title: "Since start", type: "number", cell: method => number(sum(method)) }
  ], methods.filter(method => sum(method) > 0).sort((a, b) => sum(b) - sum(a)),
  { key: method => method, none: counted.length === 0 ? "not known without the members' metrics" : "no request yet" });
}

/** A flood is the verdict of a cluster that is healthy otherwise, and else a note. @param {Verdict} verdict @returns {Verdict} */
function withFlood(verdict) {
  if (!flood) return verdict;
  return verdict.level === "healthy" ? { ...verdict, ...flood, level: "concern" }
    : { ...verdict, notes: [flood.sentence, ...verdict.notes ?? []], noteLinks: [flood, ...verdict.noteLinks ?? []] };
}

/** @param {Status} now */
function draw(now) {
  const seconds = earlier ? (now.atMs - earlier.atMs) / 1000 : 0;
  if (now.cluster) self = now.cluster.answeringName ?? "";
  drawVerdict(withFlood(now.verdict));
  at("full").hidden = !now.verdict.commands?.includes("reclaim");
  say("since", downSince(now.members));
  at("since").hidden = at("since").textContent === "";
  document.body.dataset.state = now.cluster ? "live" : "silent";
  if (!now.cluster || earlier && seconds <= 0) return;
  drawCluster(now, seconds);
  drawSize(now);
  drawTable(at("members"), memberColumns(seconds), byName(now.members), { key: member => member.id, none: "no members" });
  drawAlarms(now);
  say("agreements", now.agreements.join(" "));
  at("agreements").hidden = now.agreements.length === 0;
  say("backup", now.backup?.sentence ?? "");
  at("backup").hidden = !now.backup;
  drawFigures(now, seconds);
  drawSyncs(now, seconds);
  drawCalls(now, seconds);
  say("missing", now.missing.length === 0 ? ""
    : (self || "This server") + " does not report " + new Intl.ListFormat("en", { type: "disjunction" }).format(now.missing) + ".");
  earlier = now;
}

function lose() {
  document.body.dataset.state = "lost";
  drawVerdict({
    level: "down",
    page: "overview",
    manual: "", // it comes from the same server
    sentence: "This server is not reachable.",
    advice: (lastAnswer ? "Last update: " + zonedMoment(lastAnswer) + ". " : "")
      + "Trying again. If the server was stopped, start it again."
  });
  say("freshness", "not connected");
}

follow("status/live", {}, {
  open: true,
  lost: lose,
  refused: explain,
  event: now => {
    draw(now);
    refreshHour();
    refreshWarnings().catch(() => { at("warnings").hidden = true; });
    lastAnswer = new Date();
    say("freshness", (now.cluster ? "Live from " + (self || "this member") + ", " : "last attempt ")
      + zonedMoment(lastAnswer));
  }
});

at("reclaim").addEventListener("click", () => run(input("reclaim"), async () => {
  const done = await changeIfConfirmed("maintenance/reclaim", {});
  if (done) report(done.sentence);
}));

/** Called with each status, so it runs only after a login and while the page is visible. */
function refreshHour() {
  if (Date.now() - hourReadAt < HOUR_EVERY_MS) return;
  hourReadAt = Date.now();
  request(urlOf("status/hour")).then(drawHour, () => { /* lose() says so */ });
  findEvents().then(markEvents, () => markEvents([]));
  findFlood().then(found => { flood = found; }, () => { flood = undefined; });
}

/** Only root may know who uses the cluster, and its events. */
async function mayKnowClients() {
  return document.body.dataset.state === "live" && !(await whoIsThere()).login && (await ownRights()).root;
}

async function findFlood() {
  return await mayKnowClients() ? (await request(urlOf("clients"))).flood : undefined;
}

async function findEvents() {
  return await mayKnowClients() ? (await request(urlOf("events"))).events : [];
}

async function refreshDeletion() {
  const { sentence, prefix, revision } = await mayKnowClients() && await request(urlOf("history/deletion"));
  at("deleted").hidden = !sentence;
  fill("deletion", markBlanks(sentence ?? ""));
  at("undo").setAttribute("href", "history?from=" + (revision - 1) + "&to=" + revision + fragment({ text: prefix }));
}

/** Looks for a deleted prefix and counts the findings of the page Advice, unless that needs a login. */
async function refreshWarnings() {
  if (Date.now() - adviceReadAt < ADVICE_EVERY_MS || document.body.dataset.state !== "live") return;
  adviceReadAt = Date.now();
  if ((await whoIsThere()).login) return;
  refreshDeletion().catch(() => { at("deleted").hidden = true; });
  const { findings } = await request(urlOf("advice"));
  const urgent = findings.filter((/** @type {{level: string}} */ finding) => finding.level !== "tip");
  at("warnings").hidden = urgent.length === 0;
  say("warnings-link", count(urgent.length, "warning") + " on the page Advice");
}
