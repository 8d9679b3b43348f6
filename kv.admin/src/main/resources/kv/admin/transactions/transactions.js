// A form for transactions. Trying one shows what it would do.

import { changeIfConfirmed, query } from "../frame/api.js";
import { markBlanks } from "../frame/blanks.js";
import { difference } from "../frame/difference.js";
import { at, element, report, run } from "../frame/dom.js";
import { bytes, count, duration, number } from "../frame/format.js";
import { keyLink, shown } from "../frame/key.js";
import { resultIn } from "../frame/result.js";
import { drawTable } from "../frame/table.js";
import { expiresWith } from "../keys/expiry.js";
import { addCondition, addOperation, linesOf } from "./lines.js";

/** @typedef {import("../frame/key.js").Blob} Blob */
/** @typedef {{key: Blob, value: Blob}} Pair */
/**
 * @typedef {{what: string, key: Blob, keys: number, sample: Pair[], value?: Blob,
 *   lease?: {before: string, after: string, seconds: number}, parts: import("../frame/difference.js").Part[]}} Effect
 */

const result = resultIn(at("result"), at("transaction"));

const draft = () => ({ if: linesOf("if"), then: linesOf("then"), else: linesOf("else") });

/** @param {string} title @param {{holds: boolean, revision: number}} outcome @param {HTMLElement[]} tables */
function draw(title, { holds, revision }, tables) {
  at("result").replaceChildren(element("h2", {}, title), element("p", { class: "notice", "data-level": holds ? "healthy" : "concern" },
    (holds ? "The conditions hold" : "The conditions do not hold") + " (revision " + number(revision) + ")."), ...tables);
}

/** Whether the table shows a value with all its lines. @param {Blob | undefined} value */
const isShort = value => !value?.cut && !value?.text?.includes("\n");

/** @param {{holds: boolean, revision: number, effects: Effect[]}} preview */
function drawPreview(preview) {
  const table = element("table");
  drawTable(table, [
    { title: "Operation", cell: effect => effect.what },
    { title: "Key", type: "preview", cell: effect => keyLink(effect.key) },
    { title: "Effect", type: "preview", cell: effect => effect.what === "put" ? effectOfPut(effect) : keysOf(effect) }
  ], preview.effects, { key: effect => effect.what + shown(effect.key), none: "nothing would happen" });
  const long = preview.effects.filter(({ parts, value, sample }) => parts.length > 0 && !(isShort(value) && isShort(sample[0]?.value)));
  draw("This would happen", preview, [table, ...long.map(({ key, parts }) => difference(shown(key) + " now", "Afterwards", parts))]);
}

/** @param {Effect} effect */
function effectOfPut({ keys, sample, value = {}, lease = { before: "", after: "", seconds: 0 } }) {
  const changes = keys > 0 && (lease.seconds > 0 || lease.before !== lease.after);
  const end = lease.seconds > 0 ? "expires after " + duration(lease.seconds) : expiresWith(lease.after);
  return [...(keys > 0 ? [element("del", {}, shown(sample[0].value)), " "] : ["a new key: "]), element("ins", {}, shown(value)),
    element("small", changes ? { class: "slow" } : {}, bytes(value.bytes) + ". It " + end
      + (changes ? ". So far it " + expiresWith(lease.before) + "." : keys > 0 ? ", as before." : "."))];
}

/** @param {Effect} effect */
function keysOf({ keys, sample }) {
  const names = sample.map(pair => shown(pair.key)).join(", ");
  return markBlanks(count(keys, "key") + (keys === 0 ? "" : ": " + names + (keys > sample.length ? ", …" : "")));
}

/** @param {{holds: boolean, revision: number, results: any[]}} outcome */
function drawOutcome(outcome) {
  const table = element("table");
  drawTable(table, [
    { title: "Operation", cell: one => one.what },
    { title: "Keys", type: "number", cell: one => number(one.keys) },
    { title: "Found", type: "preview", cell: one => one.pairs.map((/** @type {Pair} */ pair) =>
      element("div", {}, keyLink(pair.key), " ", shown(pair.value))) }
  ], outcome.results, { key: one => one.what, none: "there was no operation" });
  draw("Done", outcome, [table]);
}

/** The report stays if a later try has replaced the result. */
async function execute() {
  const outcome = await changeIfConfirmed("transactions/run", draft());
  if (outcome) report("The transaction has run at revision " + number(outcome.revision) + ".");
  return outcome;
}

at("transaction").addEventListener("submit", event => {
  event.preventDefault();
  const control = /** @type {HTMLButtonElement} */ (/** @type {SubmitEvent} */ (event).submitter);
  run(control, async () => {
    const shows = control.value === "run" ? result.show(execute, drawOutcome) : result.show(() => query("transactions/try", draft()), drawPreview);
    if (await shows) at("result").scrollIntoView({ block: "nearest" });
  });
});
at("add-if").addEventListener("click", addCondition);
at("add-then").addEventListener("click", () => addOperation("then"));
at("add-else").addEventListener("click", () => addOperation("else"));
addCondition();
addOperation("then");
at("if").querySelector("input")?.focus();
