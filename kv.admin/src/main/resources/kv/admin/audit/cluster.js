// The slow requests and the audit records of all members.

import { markBlanks } from "../frame/blanks.js";
import { at, element, say } from "../frame/dom.js";
import { count, millis, moment, number } from "../frame/format.js";
import { drawTable } from "../frame/table.js";

/**
 * @typedef {object} Group
 * @property {string} call
 * @property {string} prefix
 * @property {string} user
 * @property {string} address
 * @property {number} count
 * @property {number} totalMillis
 * @property {number} longestMillis
 * @property {string} latest
 * @property {Record<string, number>} stageMillis
 * @property {string[]} members
 */
/**
 * @typedef {object} Audited
 * @property {string} time
 * @property {string} member
 * @property {string} who
 * @property {string} call
 * @property {string[]} keys
 * @property {number} keyCount
 * @property {string} detail
 * @property {number} revision
 * @property {string} result
 */
/** @typedef {(item: object) => boolean} Filter */

const MOST_GROUPS = 20;
const MOST_RECORDS = 30;
const MOST_KEYS = 3;

/** A bar of the stages, and the longest one in words. @param {Group} group */
function stages({ stageMillis, totalMillis }) {
  const shares = Object.entries(stageMillis).map(([name, ms]) => ({ name, percent: Math.round(100 * ms / (totalMillis || 1)) }));
  const words = shares.filter(share => share.percent > 0).sort((a, b) => b.percent - a.percent)
    .map(share => share.name + " " + share.percent + " %");
  const parts = shares.map((share, i) => {
    const part = element("span", { "data-line": String(i) });
    part.style.flexGrow = String(share.percent);
    return part;
  });
  return [element("div", { class: "stages", title: words.join(", ") }, ...parts), element("small", {}, words.slice(0, 2).join(", "))];
}

/** @param {{groups: Group[], dropped: number}} slow @param {Filter} wanted */
export function drawSlow({ groups, dropped }, wanted) {
  const found = groups.filter(wanted);
  drawTable(at("slow"), [
    { title: "Request", type: "wide", cell: group => [group.call + " ", element("span", { class: "code" }, markBlanks(group.prefix)),
      element("small", {}, [group.user, group.address, "at " + group.members.join(", ")].filter(Boolean).join(" · "))] },
    { title: "Count", type: "number", cell: group => number(group.count) },
    { title: "Mean", type: "number", cell: group => millis(group.totalMillis / group.count) },
    { title: "Longest", type: "number", cell: group => millis(group.longestMillis) },
    { title: "Time went to", cell: stages },
    { title: "Latest", cell: group => element("time", { datetime: group.latest }, moment(group.latest)) }
  ], found.slice(0, MOST_GROUPS), { key: group => [group.call, group.prefix, group.user, group.address].join(" "),
    none: groups.length > 0 ? "No group contains this." : "No member has reported a slow request." });
  say("dropped", (found.length > MOST_GROUPS ? "The " + MOST_GROUPS + " groups with the most time, of " + found.length + ". " : "")
    + (dropped > 0 ? "Left out: " + count(dropped, "older request") + "." : ""));
}

/** @param {Audited} record */
function change(record) {
  const keys = record.keys.slice(0, MOST_KEYS).join(", ") + (record.keys.length > MOST_KEYS ? ", …" : "");
  return [record.call + " ", element("span", { class: "code" }, markBlanks([keys, record.detail].filter(Boolean).join(" "))),
    element("small", {}, record.who + " · at " + record.member),
    record.result === "ok" ? "" : element("small", { class: "fault" }, record.result)];
}

/** @param {{records: Audited[], lost: number}} trail @param {Filter} wanted */
export function drawRecords({ records, lost }, wanted) {
  const found = records.filter(wanted);
  drawTable(at("records"), [
    { title: "Time", cell: record => element("time", { datetime: record.time }, moment(record.time)) },
    { title: "Change", type: "wide", cell: change },
    { title: "Keys", type: "number", cell: record => number(record.keyCount || undefined) },
    { title: "Revision", type: "number", cell: record => record.revision || "–" }
  ], found.slice(0, MOST_RECORDS), { key: record => record.time + record.member,
    none: records.length > 0 ? "No record contains this." : "No member has reported a record." });
  say("more-records", found.length > MOST_RECORDS ? "… and " + number(found.length - MOST_RECORDS) + " older ones, which the search finds" : "");
  say("lost", lost > 0 ? "The members could not write " + count(lost, "record") + ". Check their disks." : "");
}
