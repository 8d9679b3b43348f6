// The field for a value in a transaction. It is the editor of the page Keys, and keeps every byte.

import { ask } from "../frame/api.js";
import { button, element } from "../frame/dom.js";
import { CodeField } from "../keys/code.js";
import { checkInBackground, TYPING_MS } from "../keys/syntax.js";

let fieldCount = 0;

/** @param {string} key @returns {Promise<string>} */
async function storedText(key) {
  if (key === "") throw new Error("Type the key first.");
  const { modified, text, cut, editRisk } = await ask("keys/value", { key });
  if (modified === undefined) throw new Error("There is no key " + key + ".");
  if (text === undefined || cut || editRisk) {
    throw new Error(editRisk ?? "Only visible text of up to 200,000 bytes can be loaded here. Compare the key's last revision instead.");
  }
  return text;
}

/** @param {HTMLInputElement} key the field with the key of the value */
export function createValueField(key) {
  const id = "objection-" + ++fieldCount;
  const edited = element("div", { class: "edited" });
  const code = new CodeField(edited, "editor-keys " + id, { minLines: 2, maxLines: 16 });
  let base = { text: "" };
  /** @type {number | undefined} */
  let typing;
  const onChange = () => {
    // Ace makes some changes without this event.
    edited.dispatchEvent(new Event("input", { bubbles: true }));
    clearTimeout(typing);
    typing = setTimeout(() => {
      if (edited.isConnected) checkInBackground({ key: { text: key.value }, base, text: code.text }, code, id);
    }, TYPING_MS);
  };
  const load = async () => {
    base = { text: await storedText(key.value) };
    code.open(base.text, onChange);
    onChange();
  };
  code.open("", onChange);
  const place = element("div", { class: "value" },
    element("div", { class: "heading" }, element("span", { class: "quiet" }, "Value"), button("Load the current value", load)),
    edited, element("p", { id, class: "notice objection", "data-level": "concern", role: "status" }));
  return { place, text: () => code.text };
}
