// The conditions and operations in the form of a transaction.

import { at, button, element } from "../frame/dom.js";
import { createExpiryFields, expiryParameters } from "../keys/expiry.js";
import { createValueField } from "./value.js";

/** Gives the parameters of each line. @type {WeakMap<Element, () => object>} */
const readers = new WeakMap();

/** @param {string} name @param {Record<string, string>} [attributes] */
const textField = (name, attributes = {}) =>
  element("input", { name, autocomplete: "off", autocapitalize: "off", spellcheck: "false", ...attributes });

/** @param {string} name @param {Record<string, string>} options values and texts */
const choice = (name, options) =>
  element("select", { name }, ...Object.entries(options).map(([value, text]) => element("option", { value }, text)));

/** @param {string} title @param {HTMLElement} control */
const labelled = (title, control) => element("label", control instanceof HTMLSelectElement ? { class: "fit" } : {}, title, control);

/**
 * Adds a line that can be removed again.
 * @param {string} place @param {HTMLElement[]} fields @param {HTMLElement} below @param {() => object} read
 */
function addLine(place, fields, below, read) {
  const changed = () => at(place).dispatchEvent(new Event("input", { bubbles: true }));
  const line = element("div", { class: "step" }, element("div", { class: "row" }, ...fields, button("Remove", () => {
    line.remove();
    changed();
  })), below);
  readers.set(line, read);
  at(place).append(line);
  line.querySelector("input")?.focus();
  changed();
}

export function addCondition() {
  const key = textField("key", { required: "" });
  const target = choice("target", { value: "value", version: "version", created: "creation revision", modified: "last revision", lease: "lease" });
  const is = choice("is", { "=": "=", "!=": "≠", "<": "<", ">": ">" });
  const value = createValueField(key);
  const number = textField("number", { placeholder: "0" });
  const numberLabel = labelled("Number", number);
  numberLabel.hidden = true;
  target.addEventListener("input", () => {
    numberLabel.hidden = target.value === "value";
    numberLabel.replaceChildren(target.value === "lease" ? "Lease ID" : "Number", number);
    value.place.hidden = !numberLabel.hidden;
  });
  addLine("if", [labelled("Key", key), labelled("Its", target), labelled("is", is), numberLabel], value.place,
    () => ({ key: key.value, target: target.value, is: is.value, value: numberLabel.hidden ? value.text() : number.value }));
}

/** @param {"then" | "else"} place */
export function addOperation(place) {
  const kind = choice("do", { put: "put", get: "get", delete: "delete" });
  const key = textField("key", { required: "" });
  const prefix = element("input", { name: "prefix", type: "checkbox" });
  const prefixLabel = element("label", { class: "check", hidden: "" }, prefix, " all keys that begin with it");
  const value = createValueField(key);
  const expiry = createExpiryFields();
  // A disabled fieldset keeps its required field from blocking the form.
  const putFields = element("fieldset", {}, value.place, expiry.row);
  kind.addEventListener("input", () => {
    prefixLabel.hidden = kind.value === "put";
    putFields.hidden = putFields.disabled = kind.value !== "put";
  });
  const put = () => ({ value: value.text(), keepLease: expiry.get().kind === "keep", ...expiryParameters(expiry.get()) });
  addLine(place, [labelled("Do", kind), labelled("Key", key), prefixLabel], putFields,
    () => ({ do: kind.value, key: key.value, ...kind.value === "put" ? put() : { prefix: prefix.checked } }));
}

/** The parameters of the lines in a part of the form. @param {string} place */
export const linesOf = place => [...at(place).children].map(line => readers.get(line)?.());
