// The changes of a folder. The fragment of the URL is its prefix; ?from=70&to=71 opens the preview of
// a revert.

import { ask } from "../frame/api.js";
import { at, button, element, fill, input, onSubmit, run, say } from "../frame/dom.js";
import { count, number } from "../frame/format.js";
import { fragment, fromFragment, keyLink, parameter, shown } from "../frame/key.js";
import { drawTable } from "../frame/table.js";
import { when } from "../frame/time.js";
import { closePreview, preview } from "./preview.js";

/** Counts the readings. The response to an earlier one is ignored. */
let turn = 0;
/** Whether the list has only deletions; the field may have changed since. */
let deletions = false;

/** @param {any} step */
function what(step) {
  const keys = step.created + step.changed + step.deleted;
  const verb = keys === step.created ? "created" : keys === step.deleted ? "deleted" : "changed";
  const mixed = step.deleted > 0 && step.deleted < keys ? " (" + number(step.deleted) + " deleted)" : "";
  return [element("span", { class: step.deleted > 0 ? "fault" : "" }, verb),
    keys === 1 ? " " : " " + count(keys, "key") + mixed + ", first ", keyLink(step.key)];
}

/** @param {string} from @param {number} [to] */
const open = (from, to) => preview({ prefix: fromFragment(), from, to, permanent: false }, () => list([]));

/** @param {{revision: number}} step @param {number} compacted */
function actions({ revision }, compacted) {
  return revision <= compacted ? "" : [
    button("Undo", () => open(String(revision - 1), revision), { "aria-label": "Undo revision " + revision }), " ",
    button("Undo with later ones", () => open(String(revision - 1)),
      { "aria-label": "Undo with later ones from revision " + revision })];
}

/** Lists the changes before those that are shown. @param {any[]} newer */
async function list(newer) {
  const mine = ++turn;
  const page = await ask("history/changes", { ...parameter("prefix", fromFragment()),
    deletions, ...(newer.length > 0 && { before: newer.at(-1).revision }) });
  if (mine !== turn) return;
  const steps = [...newer, ...page.steps];
  drawTable(at("steps"), [
    { title: "Revision", cell: step => String(step.revision) },
    { title: "Time", help: "When a member saw the change, approximately.", cell: when },
    { title: "Change", type: "wide", cell: what },
    { title: "Actions", type: "actions", cell: step => actions(step, page.compacted) }
  ], steps, { key: step => String(step.revision), none: "No changes of these keys are stored." });
  at("older").replaceChildren(page.omitted ? button("Older changes", () => list(steps))
    : element("span", { class: "quiet" },
      page.compacted > 0 ? "Changes before revision " + page.compacted + " were removed by a compaction." : ""));
  say("times", page.timesUnknown === undefined ? "" : "The times are unknown: " + page.timesUnknown + ".");
}

function show() {
  input("prefix").value = shown(fromFragment());
  deletions = input("deletions").checked;
  closePreview();
  fill("steps");
  fill("older", element("span", { class: "quiet" }, "reading the changes"));
  return list([]).catch(error => {
    fill("older");
    throw error;
  });
}

/** Makes the typed prefix that of the page. @returns whether it is another one */
function takePrefix() {
  const changed = input("prefix").value !== shown(fromFragment());
  if (changed) history.pushState(null, "", "history" + fragment({ text: input("prefix").value }));
  return changed;
}

onSubmit("folder", () => {
  takePrefix();
  return show();
});
onSubmit("moment", () => Promise.all([takePrefix() && show(), open(input("from").value)]));
window.addEventListener("hashchange", () => run(null, show));

const linked = new URLSearchParams(location.search);
run(null, () => Promise.all([show(),
  linked.has("from") && open(String(linked.get("from")), Number(linked.get("to")) || undefined)]));
