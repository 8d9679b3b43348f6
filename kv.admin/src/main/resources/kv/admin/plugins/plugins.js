// The plugins of the member that runs the console: what they do, and where they come from.

import { ask } from "../frame/api.js";
import { at, element, explain } from "../frame/dom.js";
import { drawTable } from "../frame/table.js";

/** @typedef {{kind: string, name: string, module: string, origin: string, unused: string}} Plugin */

/** @type {import("../frame/table.js").Column<Plugin>[]} */
const columns = [
  { title: "Name", cell: plugin => plugin.name },
  { title: "Used as", cell: plugin => plugin.kind },
  { title: "In use", cell: plugin => plugin.unused === "" ? element("span", { class: "role", "data-role": "used" }, "yes")
    : element("span", { class: "empty" }, "no: " + plugin.unused) },
  { title: "Module", cell: plugin => element("code", {}, plugin.module) },
  { title: "From", cell: plugin => plugin.origin === "" ? "the installation" : element("code", {}, plugin.origin) }
];

ask("plugins").then(({ plugins }) => drawTable(at("plugins"), columns, plugins,
  { key: plugin => plugin.kind + " " + plugin.name, none: "This server does not list its plugins." })).catch(explain);
