// A form for transactions. Trying one shows what it would do.

import { change, changeIfConfirmed } from "../frame/api.js";
import { markBlanks } from "../frame/blanks.js";
import { at, button, element, run } from "../frame/dom.js";
import { count, number } from "../frame/format.js";
import { keyLink, shown } from "../frame/key.js";
import { drawTable } from "../frame/table.js";

/** @typedef {import("../frame/key.js").Blob} Blob */
/** @typedef {{key: Blob, value: Blob}} Pair */
/** @typedef {{what: string, key: Blob, keys: number, sample: Pair[], value?: Blob}} Effect */

/** @param {string} label @param {string} name @param {Record<string, string>} [attributes] */
function field(label, name, attributes = {}) {
  return element("label", {}, label, element("input",
    { name, autocomplete: "off", autocapitalize: "off", spellcheck: "false", ...attributes }));
}

/** @param {string} label @param {string} name @param {Record<string, string>} options values and texts */
function choice(label, name, options) {
  return element("label", { class: "fit" }, label, element("select", { name },
    ...Object.entries(options).map(([value, text]) => element("option", { value }, text))));
}

/** Adds a line with fields that can be removed again. @param {string} place @param {HTMLElement[]} fields */
function addLine(place, ...fields) {
  const line = element("div", { class: "row" }, ...fields);
  line.append(button("Remove", () => line.remove()));
  at(place).append(line);
  line.querySelector("input")?.focus();
}

function addCondition() {
  addLine("if", field("Key", "key", { required: "" }),
    choice("Its", "target", {
      value: "value", version: "version", created: "creation revision", modified: "last revision", lease: "lease"
    }),
    choice("is", "is", { "=": "=", "!=": "≠", "<": "<", ">": ">" }), field("Value", "value"));
}

/** @param {"then" | "else"} place */
function addOperation(place) {
  const kind = choice("Do", "do", { put: "put", get: "get", delete: "delete" });
  const value = field("Value", "value");
  const prefix = element("label", { class: "check", hidden: "" },
    element("input", { name: "prefix", type: "checkbox" }), " all keys that begin with it");
  kind.addEventListener("change", () => {
    const puts = kind.querySelector("select")?.value === "put";
    value.hidden = !puts;
    prefix.hidden = puts;
  });
  addLine(place, kind, field("Key", "key", { required: "" }), value, prefix);
}

/** The fields of each line. Hidden ones are omitted. @param {string} place */
function lines(place) {
  return [...at(place).children].map(line => {
    /** @type {Record<string, string | boolean>} */
    const values = {};
    for (const input of line.querySelectorAll("input, select")) {
      const { name, type, checked, value } = /** @type {HTMLInputElement} */ (input);
      if (!input.closest("[hidden]")) values[name] = type === "checkbox" ? checked : value;
    }
    return values;
  });
}

const draft = () => ({ if: lines("if"), then: lines("then"), else: lines("else") });

/** @param {boolean} holds @param {number} revision */
function verdict(holds, revision) {
  return element("p", { class: "notice", "data-level": holds ? "healthy" : "concern" },
    (holds ? "The conditions hold" : "The conditions do not hold") + " (revision " + number(revision) + ").");
}

async function attempt() {
  const { holds, revision, effects } = await change("transactions/try", draft());
  const table = element("table");
  drawTable(table, [
    { title: "Operation", cell: effect => effect.what },
    { title: "Key", type: "preview", cell: effect => keyLink(effect.key) },
    { title: "Effect", type: "preview", cell: effectOf }
  ], /** @type {Effect[]} */ (effects), { key: effect => effect.what + shown(effect.key), none: "nothing would happen" });
  at("result").replaceChildren(element("h2", {}, "This would happen"), verdict(holds, revision), table);
  at("result").scrollIntoView({ block: "nearest" });
}

/** @param {Effect} effect */
function effectOf({ what, keys, sample, value }) {
  if (what === "put") {
    return [...(keys > 0 ? [element("del", {}, shown(sample[0].value)), " "] : ["a new key: "]),
      element("ins", {}, shown(value ?? {}))];
  }
  const names = sample.map(pair => shown(pair.key)).join(", ");
  return markBlanks(count(keys, "key") + (keys === 0 ? "" : ": " + names + (keys > sample.length ? ", …" : "")));
}

async function execute() {
  const outcome = await changeIfConfirmed("transactions/run", draft());
  if (!outcome) return;
  const table = element("table");
  drawTable(table, [
    { title: "Operation", cell: result => result.what },
    { title: "Keys", type: "number", cell: result => number(result.keys) },
    { title: "Found", type: "preview", cell: result => result.pairs.map((/** @type {Pair} */ pair) =>
      element("div", {}, keyLink(pair.key), " ", shown(pair.value))) }
  ], /** @type {any[]} */ (outcome.results), { key: result => result.what, none: "there was no operation" });
  at("result").replaceChildren(element("h2", {}, "Done"), verdict(outcome.holds, outcome.revision), table);
  at("result").scrollIntoView({ block: "nearest" });
}

at("transaction").addEventListener("submit", event => {
  event.preventDefault();
  const control = /** @type {HTMLButtonElement} */ (/** @type {SubmitEvent} */ (event).submitter);
  run(control, control.value === "run" ? execute : attempt);
});
at("add-if").addEventListener("click", addCondition);
at("add-then").addEventListener("click", () => addOperation("then"));
at("add-else").addEventListener("click", () => addOperation("else"));
addCondition();
addOperation("then");
at("if").querySelector("input")?.focus();
