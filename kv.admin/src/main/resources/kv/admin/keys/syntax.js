// Checks the text in the editor. The server does that, with the same code as for "kvsh edit".

import { button, fill } from "../frame/dom.js";
import { parameter } from "../frame/key.js";
import { colourAs, focusText, markError } from "./code.js";

/** @typedef {{syntax: string, error?: string, line?: number}} Report */
/** @typedef {(path: string, parameters: object) => Promise<Report>} Sender */

const CONFLICT_MARK = /^(<{7} yours|>{7} theirs)$/m;

/** The report on each value before its edit. @type {WeakMap<object, Report>} */
const baseReports = new WeakMap();

/** @param {import("./editor.js").Draft} draft @param {Sender} send @returns {Promise<Report>} */
export async function checkSyntax({ key, base, text }, send) {
  const before = baseReports.get(base) ?? await send("keys/check", { ...parameter("key", key), value: base.text ?? "" });
  baseReports.set(base, before);
  const report = text === base.text ? before : await send("keys/check", { ...parameter("key", key), value: text, before: before.syntax });
  const mark = text.search(CONFLICT_MARK);
  return mark < 0 ? report
    : { ...report, error: "The text still has the marks of a conflict.", line: text.slice(0, mark).split("\n").length };
}

/** @param {Report} report */
export function showReport({ syntax, error, line }) {
  colourAs(syntax);
  markError(line);
  fill("objection", ...error ? [error + " ", button("Go to line " + line, () => focusText(line))] : []);
}
