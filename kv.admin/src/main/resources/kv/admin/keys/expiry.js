// When a key expires: the fields with which a write changes that, and the words for it.

import { element } from "../frame/dom.js";

/** @typedef {{kind: "keep" | "never" | "ttl" | "lease", text: string}} Expiry what the user has chosen */

/** @type {Expiry} */
export const KEEP = { kind: "keep", text: "" };

const CHOICES = { keep: "as before (a new key: never)", never: "never", ttl: "after a duration", lease: "with a lease" };
/** The label and the example of each choice that has a field. @type {Record<string, [string, string] | undefined>} */
const FIELDS = { ttl: ["Duration", "90 s, 15 min, 2 h or 7 days"], lease: ["Lease ID", "694d81a1b2c3d4e5"] };

export function createExpiryFields() {
  const select = element("select", { name: "expiry" }, ...Object.entries(CHOICES).map(([value, text]) => element("option", { value }, text)));
  const field = element("input", { name: "expiry-text", required: "", autocomplete: "off", autocapitalize: "off", spellcheck: "false" });
  const title = element("span");
  const label = element("label", {}, title, field);
  const adapt = () => {
    const [name, example] = FIELDS[select.value] ?? ["", ""];
    label.hidden = field.disabled = name === "";
    title.textContent = name;
    field.placeholder = example;
  };
  select.addEventListener("input", () => {
    // A duration such as 3600 is a valid lease ID too.
    field.value = "";
    adapt();
  });
  adapt();
  return {
    row: element("div", { class: "row" }, element("label", { class: "fit" }, "The key expires", select), label),
    /** @returns {Expiry} */
    get: () => ({ kind: /** @type {Expiry["kind"]} */ (select.value), text: field.value.trim() }),
    set: (/** @type {Expiry} */ { kind, text }) => {
      select.value = kind;
      field.value = text;
      adapt();
    }
  };
}

/** The parameters of a put. There are none for a lease that stays as it is. @param {Expiry} expiry @returns {{lease?: string, ttl?: string}} */
export function expiryParameters({ kind, text }) {
  if (kind in FIELDS && text === "") throw new Error("Fill in the field " + FIELDS[kind]?.[0] + ".");
  return { keep: {}, never: { lease: "" }, ttl: { ttl: text }, lease: { lease: text } }[kind];
}

/** Such as "never expires". @param {string} lease empty for none */
export const expiresWith = lease => lease ? "expires with lease " + lease : "never expires";
