// The start command of each member that has not started yet, for the members of this moment.

import { ask } from "../frame/api.js";
import { at, element } from "../frame/dom.js";
import { Fault } from "../frame/http.js";

/** The cluster learns a name only when its member starts, so the browser keeps it until then. @param {string} id */
const nameKey = id => "name of member " + id;

/** Loads the command of a card again, by the id of its member. @type {Map<string, () => Promise<void>>} */
const loaders = new Map();

/** @param {string} id @param {string} name */
export function rememberName(id, name) {
  localStorage.setItem(nameKey(id), name);
  const field = document.querySelector(`#start-${id} input`);
  if (field instanceof HTMLInputElement && field.value !== name) field.value = name;
}

/** @param {string} id */
function addCard(id) {
  const name = element("input", { name: "name", value: localStorage.getItem(nameKey(id)) ?? "", placeholder: id,
    autocomplete: "off", spellcheck: "false" });
  const note = element("p");
  const command = element("pre", { class: "command", tabindex: "0" });
  const load = async () => {
    const asked = name.value;
    const steps = await ask("members/start", { id, name: asked }).catch(error => {
      if (!(error instanceof Fault)) throw error;
      return { preparation: error.message, command: "" };
    });
    if (asked !== name.value) return;
    note.textContent = steps.preparation ?? "Run this on its machine, in a folder for its data. The command changes with the members.";
    // A new text would end the user's selection.
    if (command.textContent !== steps.command) command.textContent = steps.command;
    command.hidden = steps.command === "";
  };
  name.addEventListener("input", () => {
    rememberName(id, name.value);
    command.hidden = true;
    load();
  });
  at("starts").append(element("section", { id: "start-" + id, class: "card", "aria-label": "Start member " + id },
    element("h2", {}, "Start the new member ", element("code", {}, id)), note,
    element("div", { class: "row" }, element("label", { class: "short" }, "Its name", name)), command));
  loaders.set(id, load);
}

/** @param {string[]} ids the members that have not started */
export async function showStarts(ids) {
  for (const id of [...loaders.keys()].filter(shown => !ids.includes(shown))) {
    at("start-" + id).remove();
    loaders.delete(id);
    localStorage.removeItem(nameKey(id));
  }
  ids.filter(id => !loaders.has(id)).forEach(addCard);
  await Promise.all([...loaders.values()].map(load => load()));
}
