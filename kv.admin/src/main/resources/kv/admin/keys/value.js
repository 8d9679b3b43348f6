// Shows one key: its value in several forms, and its history.

import { change } from "../frame/api.js";
import { difference } from "../frame/difference.js";
import { at, button, element, fill, say } from "../frame/dom.js";
import { bytes } from "../frame/format.js";
import { parameter, same, shown } from "../frame/key.js";
import { markWritable } from "../frame/rights.js";
import { drawTable } from "../frame/table.js";
import { deleted, save } from "./changes.js";
import { coloured } from "./colours.js";
import { closeEditor, edit, isEditable, resume } from "./editor.js";
import { consistency, read } from "./read.js";

/** @typedef {import("../frame/key.js").Blob} Blob */

const CHOOSE = "Choose a key to see its value and its history.";
const STRUCTURED = ["Kubernetes", "JSON", "YAML"];

/** The form that the user has chosen last, such as "JSON". */
let form = "";
/** Counts the keys shown. The response for an earlier one is ignored. */
let turn = 0;

/** @param {Blob} key */
export async function showKey(key) {
  const mine = ++turn;
  const none = key.text === "";
  say("placeholder", none ? CHOOSE : "Reading " + shown(key) + " …");
  const value = none ? {} : await read("keys/value", parameter("key", key)).finally(() => mine === turn && say("placeholder", CHOOSE));
  if (mine !== turn) return;
  at("entry").hidden = none;
  closeEditor();
  at("comparison").replaceChildren();
  say("key", shown(key));
  if (none) return;
  if (value.modified === undefined) showMissing(key);
  else showValue(key, value, value);
  resume(key);
  markWritable(at("entry"), key);
  await showHistory(key, value, () => mine === turn);
}

/** @param {Blob} key */
function showMissing(key) {
  say("facts", "There is no such key.");
  at("forms").replaceChildren();
  at("value").hidden = true;
  const last = deleted;
  at("actions").replaceChildren(...(last && same(key, last.key)
    ? [button("Undo the deletion", () => save("keys/restore", key, { revision: last.revision }, 0), { class: "main" })] : []),
  button("Create it", () => edit(key, {}), { class: "writes" }));
}

/**
 * Shows a value, today's or an earlier one.
 * @param {Blob} key @param {any} value @param {any} current today's value
 */
function showValue(key, value, current) {
  closeEditor();
  say("facts", [
    value.modified === current.modified ? "" : "An earlier value", bytes(value.bytes), "version " + value.version, "created at revision " + value.created,
    "changed at " + value.modified, value.lease ? "lease " + value.lease : ""
  ].filter(Boolean).join(" · "));
  const names = Object.keys(value.forms);
  const chosen = names.includes(form) ? form : names[0];
  const text = value.masked ? "•••••••• hidden" : value.forms[chosen];
  fill("value", ...STRUCTURED.includes(chosen) ? coloured(text) : [text]);
  at("forms").replaceChildren(...names.map(name => button(name, () => {
    form = name;
    showValue(key, value, current);
    /** @type {HTMLElement} */ (at("forms").children[names.indexOf(name)]).focus();
  }, { "aria-pressed": String(name === chosen) })));
  at("actions").replaceChildren(...(value === current ? actions(key, value) : earlierActions(key, value, current)));
}

/** @param {Blob} key @param {any} value */
function actions(key, value) {
  const buttons = [
    button("Edit", () => resume(key) || edit(key, value), { class: "writes",
      ...(!isEditable(value) && { disabled: "", title: "Only visible text of up to 200 kB without carriage returns can be edited here." }) }),
    button("Delete", () => save("keys/delete", key, {}, value.modified), { class: "danger writes" }),
    element("a", { href: "watch?" + new URLSearchParams(parameter("key", key)), class: "button" }, "Watch")];
  if (value.masked) buttons.unshift(revealButton(key, value, shown => showValue(key, shown, shown)));
  return buttons;
}

/** @param {Blob} key @param {any} value @param {any} current */
function earlierActions(key, value, current) {
  const buttons = [
    button("Restore this value", () =>
      save("keys/restore", key, { revision: value.modified }, current.modified ?? 0), { class: "main writes" }),
    button("Back to the current value", () => showKey(key))];
  if (value.masked) buttons.unshift(revealButton(key, value, shown => showValue(key, shown, current)));
  return buttons;
}

/** @param {Blob} key @param {any} value @param {(value: any) => void} show */
function revealButton(key, value, show) {
  return button("Reveal", async () =>
    show(await change("keys/reveal", { ...parameter("key", key), revision: value.modified, ...consistency() })),
  { title: "The log records who reveals a value." });
}

/** @param {Blob} key @param {any} current @param {() => boolean} wanted whether the key is still shown */
async function showHistory(key, current, wanted) {
  at("changes").replaceChildren();
  fill("older", element("span", { class: "quiet" }, "Reading the history …"));
  try {
    // A deleted key has no value from which the quick search could go back.
    const history = await read("keys/history", { ...parameter("key", key), quick: current.modified !== undefined });
    if (wanted()) showPage(key, current, [], history);
  } catch (error) {
    if (wanted()) fill("older", element("span", { class: "quiet" }, "The history could not be read: " + /** @type {Error} */ (error).message));
  }
}

/** @param {Blob} key @param {any} current @param {any[]} newer @param {any} page */
function showPage(key, current, newer, page) {
  const changes = [...newer, ...page.changes];
  drawHistory(key, current, changes);
  const oldest = changes.at(-1)?.revision ?? 0;
  const place = at("older");
  place.replaceChildren();
  if (page.omitted) {
    place.append(button("Older values", async () => showPage(key, current, changes,
      await read("keys/history", { ...parameter("key", key), before: oldest }))));
  } else if (page.compacted > 0) {
    place.append(element("span", { class: "quiet" }, "Changes before revision " + page.compacted + " were removed by a compaction."));
  } else if (page.created) {
    place.append(button("Look for deletions", async () => showPage(key, current, [],
      await read("keys/history", parameter("key", key))),
    { title: "Finds deletions and the values before them. This reads all changes of the cluster." }));
  }
}

/** @param {Blob} key @param {any} current @param {any[]} changes */
function drawHistory(key, current, changes) {
  drawTable(at("changes"), [
    { title: "Revision", cell: change => String(change.revision) },
    { title: "Value", type: "preview wide", cell: change => change.deleted
      ? element("span", { class: "fault" }, "deleted") : shown(change) },
    { title: "Actions", type: "actions", cell: change => change.deleted ? "" : historyButtons(key, current, change.revision) }
  ], changes, { key: change => String(change.revision), none: "no changes found" });
}

/** @param {Blob} key @param {any} current @param {number} revision */
function historyButtons(key, current, revision) {
  const show = button("Show", async () =>
    showValue(key, await read("keys/value", { ...parameter("key", key), revision }), current));
  if (revision === current.modified || current.masked) return [show];
  return [show, " ", button("Compare", async () => {
    const { parts } = await read("keys/compare", { ...parameter("key", key), from: revision });
    at("comparison").replaceChildren(difference("At revision " + revision, "Now", parts));
    at("comparison").scrollIntoView({ block: "nearest" });
  })];
}
