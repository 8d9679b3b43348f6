// Where the bytes are: current values and history for each folder. The fragment of the URL is the prefix.

import { ask } from "../frame/api.js";
import { markBlanks } from "../frame/blanks.js";
import { at, element, fill, input, onSubmit, run, say } from "../frame/dom.js";
import { bytes, count, number } from "../frame/format.js";
import { fragment, fromFragment, keyLink, parameter, shown } from "../frame/key.js";
import { resultIn } from "../frame/result.js";
import { drawTable } from "../frame/table.js";
import "./quotas.js";

const measured = resultIn(at("measured"), input("prefix"));
/** The number of requests that are under way. */
let running = 0;

/** @param {any} usage */
function summarize({ total, mostlyHistory, narrowed }) {
  fill("summary", (narrowed ? "Of the keys that you may read: " : "") + count(total.keys, "key") + " with " + bytes(total.values) + " of current values and "
    + bytes(total.history) + " of history. ", ...(mostlyHistory
    ? [element("a", { href: "maintenance" }, "A compaction"), " removes the history, and with it every undo."]
    : ["Values release their space when they are deleted and then compacted."]));
}

/** @param {any} usage */
function draw(usage) {
  say("reading", "");
  const all = usage.total.values + usage.total.history;
  summarize(usage);
  drawTable(at("folders"), [
    { title: "Folder", type: "wide", cell: folder => element("a", { href: fragment(folder.name), class: "code" }, markBlanks(shown(folder.name))) },
    { title: "Keys", type: "number", cell: folder => number(folder.keys) },
    { title: "Current values", type: "number", cell: folder => bytes(folder.values) },
    { title: "History", type: "number", help: "Replaced and deleted values since the last compaction.", cell: folder => bytes(folder.history) },
    { title: "Share", type: "number", cell: folder =>
      element("meter", { value: String((folder.values + folder.history) / all), "aria-label": "share of all bytes" }) }
  ], /** @type {any[]} */ (usage.folders), { key: folder => fragment(folder.name), none: "There are no folders below this prefix." });
  say("more", usage.omitted ? "There are more folders. They are part of the sums." : "");
  drawTable(at("largest"), [
    { title: "Key", type: "wide", cell: key => keyLink(key.name) },
    { title: "Size", type: "number", cell: key => bytes(key.bytes) }
  ], /** @type {any[]} */ (usage.largest), { key: key => fragment(key.name), none: "There are no keys." });
  drawTable(at("longest"), [
    { title: "Key", type: "wide", cell: key => keyLink(key.name) },
    { title: "History", type: "number", cell: key => bytes(key.history) }
  ], /** @type {any[]} */ (usage.longest), { key: key => fragment(key.name), none: "No key has earlier values." });
}

async function measure() {
  input("prefix").value = shown(fromFragment());
  fill("folders");
  fill("largest");
  fill("longest");
  say("more", "");
  say("reading", "Reading all values and their history …");
  running++;
  await measured.show(() => ask("space", parameter("prefix", fromFragment())), draw)
    .finally(() => --running === 0 && say("reading", ""));
}

onSubmit("folder", () => {
  if (input("prefix").value !== shown(fromFragment())) history.pushState(null, "", fragment({ text: input("prefix").value }));
  return measure();
});
window.addEventListener("hashchange", () => run(input("measure"), measure));
run(input("measure"), measure);
