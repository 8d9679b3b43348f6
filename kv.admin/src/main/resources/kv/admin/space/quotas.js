// The prefix quotas with their usage, and the dialog that sets a quota.

import { ask, change, changeIfConfirmed } from "../frame/api.js";
import { markBlanks } from "../frame/blanks.js";
import { askUser } from "../frame/dialog.js";
import { at, button, element, fill, report, run, say } from "../frame/dom.js";
import { bytes, number } from "../frame/format.js";
import { fragment, fromFragment, parameter, shown } from "../frame/key.js";
import { drawTable } from "../frame/table.js";
import { linksOf } from "../cluster/links.js";
import { keepFresh, reporter } from "../cluster/page.js";
import { exactSize, followPresent } from "../cluster/setting.js";

/** @typedef {import("../cluster/links.js").Links} Links */
/** @typedef {{prefix: import("../frame/key.js").Blob, maxBytes?: number, maxKeys?: number, warnOnly?: boolean}} Definition */
/** @typedef {Definition & {usedBytes?: number, usedKeys?: number, percent?: number, refused: number, state: string, problem: string}} Quota */

const WARNING_PERCENT = 80;

let permitted = true;
const apply = reporter(() => {
  say("quota-review", "");
  return refresh();
});

/** @param {string} id @param {string[]} warnings @param {Links} links */
const warn = (id, warnings, links) => fill(id, ...warnings.length === 0 ? [] : [warnings.join(" "), linksOf(links)]);

/** @param {import("../frame/key.js").Blob} first the prefix at first @param {boolean} isNew */
async function setQuota(first, isNew) {
  /** @type {{quotas: Quota[]} & Links} */
  const { quotas, ...links } = await ask("space/quotas");
  const prefix = element("input", { name: "prefix", value: first.text ?? "", placeholder: "/tenant-a/", autocomplete: "off", spellcheck: "false" });
  const size = element("input", { name: "bytes", placeholder: "no limit", autocomplete: "off" });
  const keys = element("input", { name: "keys", inputmode: "numeric", autocomplete: "off", placeholder: "no limit" });
  const warnOnly = element("input", { name: "warnOnly", type: "checkbox" });
  const present = followPresent([prefix], [size, keys, warnOnly], () => {
    const quota = quotas.find(one => one.prefix.text === prefix.value);
    return quota && [exactSize(quota.maxBytes), String(quota.maxKeys ?? ""), quota.warnOnly ?? false];
  });
  prefix.readOnly = !isNew;
  (prefix.value ? size : prefix).autofocus = true;
  const action = async () => {
    const done = await change("space/set-quota", { prefix: prefix.value, warnOnly: warnOnly.checked,
      ...size.value && { bytes: size.value }, ...keys.value && { keys: keys.value } });
    report(done.sentence + " " + done.usage);
    warn("quota-review", done.warnings, links);
  };
  if (await askUser("Quota of a prefix", [
    element("p", { class: "quiet" }, "A full prefix cannot grow. Reads and deletions keep working. History does not count."),
    element("label", {}, "Keys that begin with", prefix),
    element("div", { class: "row" }, element("label", {}, "Size, such as 500MiB", size), element("label", {}, "Number of keys", keys)),
    element("label", {}, warnOnly, "Only warn, and refuse no write"), present],
  { accept: "Set the quota", ready: () => prefix.value !== "" && size.value + keys.value !== "", action })) await refresh();
}

/** @param {(value: number | undefined) => string} format @param {number | undefined} used @param {number | undefined} limit */
const usage = (format, used, limit) => [format(used), element("small", {}, limit === undefined ? "no limit" : "of " + format(limit))];

/** @param {Quota[]} quotas */
function draw(quotas) {
  drawTable(at("quotas"), [
    { title: "Prefix", type: "wide", cell: quota => [element("a", { href: fragment(quota.prefix), class: "code" }, markBlanks(shown(quota.prefix)) || "(empty)"),
      quota.problem ? element("small", { class: "fault" }, "invalid: " + quota.problem) : element("small", {}, quota.state)] },
    { title: "Size", type: "number", cell: quota => usage(bytes, quota.usedBytes, quota.maxBytes) },
    { title: "Keys", type: "number", cell: quota => usage(number, quota.usedKeys, quota.maxKeys) },
    { title: "Used", type: "number", cell: ({ percent }) => percent === undefined ? "–" : [
      element("span", percent >= WARNING_PERCENT ? { class: percent >= 100 ? "fault" : "slow" } : {}, percent + " %"),
      element("meter", { low: String((WARNING_PERCENT - 0.5) / 100), high: "0.995", optimum: "0", value: String(percent / 100),
        "aria-label": "share of the quota" })] },
    { title: "Refused", type: "number", help: "Writes that the members have refused since they started.", cell: quota => number(quota.refused) },
    { title: "Actions", type: "actions writes", cell: quota => [
      button("Change", () => setQuota(quota.prefix, false), { "aria-label": "Change the quota of " + shown(quota.prefix) }),
      button("Remove", () => apply(changeIfConfirmed("space/remove-quota", parameter("prefix", quota.prefix))),
        { "aria-label": "Remove the quota of " + shown(quota.prefix) })] }
  ], quotas, { key: quota => JSON.stringify([quota.prefix, quota.maxBytes, quota.maxKeys, quota.warnOnly]), none: "No prefix has a quota." });
}

at("add-quota").addEventListener("click", () => run(null, () => setQuota(fromFragment(), true)));

const refresh = keepFresh(async () => {
  if (!permitted) return;
  const answer = await ask("space/quotas");
  permitted = answer.permitted;
  at("quota-section").hidden = !permitted;
  warn("quota-warnings", answer.warnings, answer);
  draw(answer.quotas);
});
