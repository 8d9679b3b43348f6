// Changes keys. Nothing is overwritten that the user has not seen: if somebody else was faster, both
// changes are shown.

import { change } from "../frame/api.js";
import { askUser } from "../frame/dialog.js";
import { difference } from "../frame/difference.js";
import { at, button, element, input, onSubmit, report } from "../frame/dom.js";
import { parameter, shown } from "../frame/key.js";

/** @typedef {import("../frame/key.js").Blob} Blob */

/** What is being edited. @type {{key: Blob, modified: number}} */
let target = { key: {}, modified: 0 };
/** The key that was deleted last, and the revision before that. @type {{key: Blob, revision: number} | undefined} */
export let deleted;

/** Opens the editor. @param {Blob} key @param {any} value undefined for a new key */
export async function edit(key, value) {
  if (!value) {
    const name = element("input", { name: "key", value: key.text ?? "", autocomplete: "off", spellcheck: "false", autofocus: "" });
    if (!await askUser("New key", [element("label", {}, "Key", name)],
      { accept: "Continue", ready: () => name.value !== "" })) return;
    key = { text: name.value };
    at("entry").hidden = false;
    at("key").textContent = shown(key);
    at("facts").textContent = "A new key";
    for (const id of ["forms", "changes", "older", "comparison"]) at(id).replaceChildren();
  }
  target = { key, modified: value?.modified ?? 0 };
  at("value").hidden = true;
  at("actions").hidden = at("forms").hidden = true;
  at("editor").hidden = false;
  input("edited").value = value?.text ?? "";
  input("lease").value = value?.lease ?? "";
  input("edited").focus();
}

/** Closes the editor without saving. */
export function closeEditor() {
  at("editor").hidden = true;
  at("conflict").hidden = true;
  at("value").hidden = false;
  at("actions").hidden = at("forms").hidden = false;
}

onSubmit("editor", () => save("keys/save", target.key,
  { value: input("edited").value, lease: input("lease").value.trim() }, target.modified));
at("cancel").addEventListener("click", () => window.dispatchEvent(new Event("hashchange")));

/**
 * Makes a change unless somebody else has changed the key.
 * @param {string} path
 * @param {Blob} key
 * @param {object} parameters
 * @param {number} modified the revision that the user has seen
 */
export async function save(path, key, parameters, modified) {
  const result = await change(path, { ...parameter("key", key), ...parameters, modified });
  if (!result.done) {
    showConflict(path, key, parameters, result);
    return;
  }
  report("Done at revision " + result.revision + ".");
  // After a conflict, the deleted value is not the one that the page has shown.
  if (path === "keys/delete") deleted = { key, revision: result.revision - 1 };
  window.dispatchEvent(new CustomEvent("changed", { detail: { key } }));
}

/** Shows the other change, and what remains of the user's. @param {string} path @param {Blob} key @param {object} parameters @param {any} result */
function showConflict(path, key, parameters, result) {
  const modified = result.current?.modified ?? 0;
  const place = at("conflict");
  place.replaceChildren(
    element("p", { class: "notice", "data-level": "concern", role: "alert" }, modified === 0
      ? "Somebody else has deleted this key in the meantime. Nothing was changed."
      : "Somebody else has changed this key in the meantime, at revision " + modified + ". Nothing was changed."),
    ...(result.theirs.length + result.yours.length === 0 ? [] : [
      difference("You have seen", "Their change", result.theirs),
      difference("You have seen", "Your change", result.yours)]),
    element("p", { class: "buttons" },
      button("Make my change anyway", () => save(path, key, parameters, modified), { class: "danger" }),
      button("Keep theirs", () => window.dispatchEvent(new CustomEvent("changed", { detail: { key } })))));
  place.hidden = false;
  place.scrollIntoView({ block: "nearest" });
}
