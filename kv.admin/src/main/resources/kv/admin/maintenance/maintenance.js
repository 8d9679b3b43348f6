// Space, history, backup, comparison of the members, and the log level.

import { ask, change, changeIfConfirmed, downloadAfterLogin, query } from "../frame/api.js";
import { at, button, element, input, onSubmit, run, say } from "../frame/dom.js";
import { bytes, number } from "../frame/format.js";
import { resultIn } from "../frame/result.js";
import { drawTable } from "../frame/table.js";
import { byName, keepFresh, reporter } from "../cluster/page.js";

/**
 * @typedef {{id: string, name: string, bytes?: number, usedBytes?: number, quotaBytes?: number,
 *   quotaUsedBytes?: number}} Space
 */
/** @typedef {{name: string, hash?: number, compactRevision?: number, refusal?: string}} Hash */

const RESULTS = /** @type {Record<string, [string, string]>} */ ({
  equal: ["healthy", "All members have the same data."],
  different: ["degraded", "Members have different data. Replace the one that differs from the others."],
  incomplete: ["concern", "Not all members could be compared. Try again in a moment."]
});

/** The level at the last reading. The field keeps a choice of the user until that changes. */
let logLevel = "";

const apply = reporter(() => refresh());

/** @param {Space} member */
function quota(member) {
  if (member.quotaUsedBytes === undefined) return "–";
  if (!member.quotaBytes) return "not reported";
  const share = member.quotaUsedBytes / member.quotaBytes;
  return element("span", {}, Math.round(100 * share) + " % of " + bytes(member.quotaBytes),
    element("meter", { min: "0", max: "1", low: "0.7", high: "0.8", optimum: "0",
      value: String(share), "aria-label": "used share of the quota" }));
}

/** @type {import("../frame/table.js").Column<Space>[]} */
const spaceColumns = [
  { title: "Member", cell: member => member.name },
  { title: "Database", type: "number", cell: member => bytes(member.bytes) },
  { title: "In use", type: "number", cell: member => bytes(member.usedBytes) },
  { title: "Quota", type: "number", cell: quota },
  { title: "Actions", type: "actions writes only-root", cell: member => button("Defragment",
    () => apply(changeIfConfirmed("maintenance/defragment", { id: member.id })),
    { "aria-label": "Defragment " + member.name }) }
];

/** @type {import("../frame/table.js").Column<Hash>[]} */
const hashColumns = [
  { title: "Member", cell: member => member.name },
  { title: "Hash", cell: member => member.hash === undefined
    ? element("span", { class: "fault" }, member.refusal ?? "none") : element("code", {}, member.hash.toString(16)) },
  { title: "History from revision", type: "number", cell: member => number(member.compactRevision) }
];

const refresh = keepFresh(async () => {
  const state = await ask("maintenance");
  drawTable(at("space"), spaceColumns, byName(state.members), { key: member => member.id, none: "no members" });
  say("newest", number(state.revision));
  if (state.logLevel !== logLevel) input("level").value = logLevel = state.logLevel;
  say("alarms", "Active alarms: " + state.alarms.join(", "));
  at("alarms").hidden = at("disarm").hidden = state.alarms.length === 0;
});

onSubmit("compact", () => apply(
  changeIfConfirmed("maintenance/compact", { revision: input("revision").value })));

onSubmit("log", () => apply(change("maintenance/log", { level: input("level").value })));

const disarm = /** @type {HTMLButtonElement} */ (at("disarm"));
disarm.addEventListener("click", () => run(disarm, () => apply(changeIfConfirmed("maintenance/disarm", {}))));

const compare = /** @type {HTMLButtonElement} */ (at("compare"));
const compared = resultIn(at("compared"));
compare.addEventListener("click", () => run(compare, () => compared.show(() => query("maintenance/hashes", {}), hashes => {
  const [level, sentence] = RESULTS[hashes.result];
  at("result").dataset.level = level;
  say("result", sentence + " Compared at revision " + number(hashes.revision) + ".");
  drawTable(at("hashes"), hashColumns, byName(hashes.members), { key: member => member.name, none: "no members" });
})));

downloadAfterLogin(/** @type {HTMLAnchorElement} */ (at("snapshot")));
