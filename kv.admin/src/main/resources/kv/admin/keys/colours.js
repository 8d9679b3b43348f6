// Colours the names of fields in JSON and YAML, so that the values stand out.

import { element } from "../frame/dom.js";

/** At the start of a line, after blanks and the dashes of lists. */
const NAME = /^([ -]*)("(?:[^"\\]|\\.)*"|[^\s"#:-][^\s:]*)(:(?: .*)?)$/;
const MAX_LINES = 5000;

/** @param {string} text @returns {import("../frame/dom.js").Content[]} */
export function coloured(text) {
  const lines = text.split("\n");
  if (lines.length > MAX_LINES) return [text];
  return lines.flatMap((line, i) => {
    const [, indent, name, rest] = NAME.exec(line) ?? [];
    const end = i < lines.length - 1 ? "\n" : "";
    return name ? [indent, element("span", { class: "name" }, name), rest + end] : [line + end];
  });
}
