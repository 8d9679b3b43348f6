// Shows what a revert would do to each key, and carries it out.

import { ask, changeIfConfirmed } from "../frame/api.js";
import { difference } from "../frame/difference.js";
import { at, button, element, fill, report, say } from "../frame/dom.js";
import { count, number } from "../frame/format.js";
import { keyLink, parameter, shown } from "../frame/key.js";
import { resultIn } from "../frame/result.js";
import { drawTable } from "../frame/table.js";

/** @typedef {import("../frame/key.js").Blob} Blob */
/** @typedef {{prefix: Blob, from: string, to?: number, permanent: boolean}} Wish */

/** @type {Record<string, string>} */
const WORDS = { conflict: "changed later, left alone", expired: "lease ended, left out", lock: "lock or election, left alone",
  deleted: "deleted", reverted: "set back", restored: "restored", same: "already back" };

const shownPlan = resultIn(at("preview"), at("prefix"), at("from"));

export const closePreview = shownPlan.clear;

/** @param {Wish} wish @param {() => unknown} changed called after a revert */
export async function preview(wish, changed) {
  const common = { ...parameter("prefix", wish.prefix), permanent: wish.permanent };
  const plan = await shownPlan.show(() => ask("history/preview", { ...common, from: wish.from, ...(wish.to && { to: wish.to }),
    zone: Intl.DateTimeFormat().resolvedOptions().timeZone }), result => draw("Preview: undo " + revisions(result), result));
  if (!plan) return;
  at("preview").focus();
  const revert = async () => {
    const done = await changeIfConfirmed("history/revert", { ...common, from: plan.from, to: plan.to }).catch(error => {
      shownPlan.outdate("a revert has failed since");
      throw error;
    });
    if (!done) return;
    await shownPlan.show(async () => done, () => draw("Undone: " + revisions(done), done));
    at("preview").focus();
    report("Reverted " + count(done.writes, "key") + ".");
    await changed();
  };
  if (plan.writes > 0) at("actions").append(button("Revert " + count(plan.writes, "key"), revert, { class: "main writes" }));
  if (plan.groups.some((/** @type {any} */ group) => group.effect === "expired")) {
    at("actions").append(button("Include keys whose lease has ended",
      () => preview({ ...wish, from: String(plan.from), to: plan.to, permanent: true }, changed),
      { title: "They return without a lease, and do not expire." }));
  }
}

/** @param {{from: number, to: number}} result */
function revisions({ from, to }) {
  return to <= from ? "nothing" : to === from + 1 ? "revision " + to : "revisions " + (from + 1) + " to " + to;
}

/** @param {string} title @param {any} result */
function draw(title, result) {
  const order = Object.keys(WORDS);
  /** @type {{effect: string, keys: number, first: Blob[]}[]} */
  const groups = [...result.groups].sort((one, other) => order.indexOf(one.effect) - order.indexOf(other.effect));
  say("preview-title", title);
  say("sums", groups.map(group => number(group.keys) + " " + WORDS[group.effect]).join(" · "));
  say("leased", result.leased > 0 ? "With the earlier lease back, and expiring with it: " + count(result.leased, "key") + "." : "");
  at("actions").replaceChildren();
  fill("comparison");
  /** @type {{effect: string, key?: Blob, more?: number}[]} */
  const rows = groups.flatMap(({ effect, keys, first }) => [...first.map(key => ({ effect, key })),
    ...(keys > first.length ? [{ effect, more: keys - first.length }] : [])]);
  drawTable(at("effects"), [
    { title: "Key", type: "wide", cell: row => row.key ? keyLink(row.key) : "… and " + number(row.more) + " more" },
    { title: "Effect", cell: row => element("span", { class: row.effect === "conflict" ? "fault" : "" }, WORDS[row.effect]) },
    { title: "Actions", type: "actions", cell: ({ key }) => key ? button("Compare", () => compare(key, result.from)) : "" }
  ], rows, { key: row => JSON.stringify([row, result.from]), none: "No key differs." });
}

/** @param {Blob} key @param {number} from */
async function compare(key, from) {
  const { parts } = await ask("keys/compare", { ...parameter("key", key), from });
  fill("comparison", difference(shown(key) + " at revision " + from, "Now", parts));
  at("comparison").scrollIntoView({ block: "nearest" });
}
