// For the dialogs that set a quota or a limit. A setting replaces the present one as a whole, so
// a dialog must show all of it.

import { element } from "../frame/dom.js";

const UNITS = ["", "KiB", "MiB", "GiB", "TiB"];

/** A size without rounding, so that a field that the user leaves alone keeps its limit. @param {number | undefined} size */
export function exactSize(size) {
  if (size === undefined) return "";
  let unit = 0;
  while (size > 0 && size % 1024 === 0 && unit < UNITS.length - 1) {
    size /= 1024;
    unit += 1;
  }
  return size + UNITS[unit];
}

/**
 * Keeps fields at the present values of the subject that the user names, until the user changes them.
 * @param {HTMLElement[]} subject the fields that say whose setting it is
 * @param {HTMLInputElement[]} fields
 * @param {() => (string | boolean)[] | undefined} present a value for each field; undefined for a new setting
 * @returns {HTMLElement} says when there is a present setting
 */
export function followPresent(subject, fields, present) {
  const untouched = new Set(fields);
  const note = element("p", { class: "notice", role: "status" });
  const show = () => {
    const values = present();
    fields.forEach((field, i) => {
      if (!untouched.has(field)) return;
      if (field.type === "checkbox") field.checked = values?.[i] === true;
      else field.value = String(values?.[i] ?? "");
    });
    note.textContent = values ? "This changes the present setting. An empty field removes that part of it." : "";
  };
  for (const field of fields) field.addEventListener("input", () => untouched.delete(field));
  for (const field of subject) field.addEventListener("input", show);
  show();
  return note;
}
