// Checks the text in the editor. The server does that, with the same code as for "kvsh edit".

import { button, fill } from "../frame/dom.js";
import { request, urlOf } from "../frame/http.js";
import { parameter } from "../frame/key.js";

/** @typedef {{syntax: string, error?: string, line?: number}} Report */
/** @typedef {(path: string, parameters: object) => Promise<Report>} Sender */
/** @typedef {Pick<import("./editor.js").Draft, "key" | "base" | "text">} Edit */

/** The pause in typing after which a text is checked. */
export const TYPING_MS = 500;
const CONFLICT_MARK = /^(<{7} yours|>{7} theirs)$/m;

/** The report on each value before its edit. @type {WeakMap<object, Report>} */
const baseReports = new WeakMap();

/** @param {Edit} edit @param {Sender} send @returns {Promise<Report>} */
export async function checkSyntax({ key, base, text }, send) {
  const before = baseReports.get(base) ?? await send("keys/check", { ...parameter("key", key), value: base.text ?? "" });
  baseReports.set(base, before);
  const report = text === base.text ? before : await send("keys/check", { ...parameter("key", key), value: text, before: before.syntax });
  const mark = text.search(CONFLICT_MARK);
  return mark < 0 ? report
    : { ...report, error: "The text still has the marks of a conflict.", line: text.slice(0, mark).split("\n").length };
}

/**
 * Colours a field and marks its first mistake. Never opens the login, and ignores failures.
 * @param {Edit} edit
 * @param {import("./code.js").CodeField} field
 * @param {string} objection the id of the element for the mistake
 * @param {() => boolean} [isShown] whether the field still belongs to this edit
 */
export async function checkInBackground(edit, field, objection, isShown = () => true) {
  const { text } = edit;
  const found = await checkSyntax(edit, (path, body) => request(urlOf(path), body)).catch(() => undefined);
  if (!found || !isShown() || text !== field.text || !document.getElementById(objection)) return;
  const { error, line } = text === "" ? /** @type {Partial<Report>} */ ({}) : found;
  field.colourAs(found.syntax);
  field.markError(line);
  fill(objection, ...error ? [error + " ", button("Go to line " + line, () => field.focus(line))] : []);
}
