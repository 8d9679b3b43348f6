// Questions that users must answer before they continue.

import { markBlanks } from "./blanks.js";
import { element } from "./dom.js";

/** @typedef {import("./dom.js").Content} Content */

/**
 * Asks something in a dialog.
 * @param {string} title
 * @param {Content[]} content may contain inputs
 * @param {{accept: string, danger?: boolean, ready?: () => boolean, action?: () => unknown}} options the
 *   label of the button that accepts, whether it destroys something, and whether the inputs are complete.
 *   `action` runs before the dialog closes; if it fails, the dialog shows the error and keeps its inputs
 * @returns {Promise<boolean>} false if the user cancels
 */
export function askUser(title, content, { accept, danger = false, ready = () => true, action }) {
  const accepts = element("button", { class: danger ? "danger" : "main" }, accept);
  const cancels = element("button", { type: "button" }, "Cancel");
  const buttons = element("p", { class: "buttons" }, accepts, cancels);
  const fault = element("p", { class: "fault", role: "alert" });
  const form = element("form", { method: "dialog" }, element("h2", {}, markBlanks(title)), ...content, buttons);
  const dialog = element("dialog", { "aria-label": title }, form);
  /** The action while it runs. It gives its error, if there is one. @type {Promise<Error | undefined> | undefined} */
  let running;
  const check = () => { accepts.disabled = running !== undefined || !ready(); };
  form.addEventListener("input", check);
  check();
  document.body.append(dialog);
  return new Promise((done, failed) => {
    let accepted = false;
    form.addEventListener("submit", async event => {
      event.preventDefault();
      running = action && Promise.resolve().then(action).then(() => undefined, error => error);
      fault.remove();
      check();
      const error = running && await running;
      running = undefined;
      accepted = !error;
      if (!error) return dialog.close();
      fault.textContent = error.message;
      buttons.before(fault);
      return check();
    });
    cancels.addEventListener("click", () => dialog.close());
    dialog.addEventListener("close", () => {
      dialog.remove();
      // Closing the dialog does not stop its action, so the caller gets the outcome.
      if (running) running.then(error => error ? failed(error) : done(true));
      else done(accepted);
    });
    dialog.showModal();
    if (danger && !form.querySelector("input")) cancels.focus();
  });
}

/**
 * Offers buttons and links in a dialog, which closes when one is used.
 * @param {string} title
 * @param {HTMLElement[]} choices
 */
export function offer(title, choices) {
  const list = element("div", { class: "choices" }, ...choices, element("button", { type: "button" }, "Cancel"));
  const dialog = element("dialog", { "aria-label": title }, element("h2", { class: "key" }, markBlanks(title)), list);
  list.addEventListener("click", () => dialog.close(), { capture: true });
  dialog.addEventListener("close", () => dialog.remove());
  document.body.append(dialog);
  dialog.showModal();
}

/**
 * Asks for the confirmation of a change.
 * @param {{question: string, typed: string, sample: string[]}} change
 */
export function confirmed({ question, typed, sample }) {
  /** @type {Content[]} */
  const content = [element("p", {}, markBlanks(question))];
  if (sample.length > 0) {
    content.push(element("ul", { class: "sample" }, ...sample.map(name => element("li", {}, markBlanks(name)))));
  }
  const field = element("input", { name: "typed", autocomplete: "off", spellcheck: "false", autofocus: "" });
  if (typed !== "") {
    content.push(element("label", {}, "Type ", element("code", {}, typed), " to confirm", field));
  }
  return askUser("Are you sure?", content,
    { accept: "Confirm", danger: true, ready: () => field.value === typed });
}
