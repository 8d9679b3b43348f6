// Makes the blanks in keys visible. The style sheet draws the marks and the text stays unchanged, so a
// selection copies the real key.

import { element } from "./dom.js";

/** Matches each character that a reader could miss or mistake for a space. The group makes split() keep the matches. */
const BLANK = new RegExp("(" + [
  /(?<!\S) /, // a leading or repeated space
  / (?= *(?:$|[.,?)]+(?: |$)))/, // a trailing space, also of a key in a sentence
  /[^\S ]/, // other white space
  /[\p{Cc}\p{Default_Ignorable_Code_Point}\u2800]/u // characters without a glyph, and the blank of Braille
].map(pattern => pattern.source).join("|") + ")", "u");

/** @type {Record<string, string>} */
const MARKS = { " ": "␣", "\t": "\\t", "\n": "\\n", "\r": "\\r" };

/** @param {string} text a key, or a sentence that contains keys */
export function markBlanks(text) {
  const parts = text.split(BLANK);
  if (parts.length === 1) return text;
  const marked = element("span");
  for (const [i, part] of parts.entries()) marked.append(i % 2 === 0 ? part : createMark(part));
  return marked;
}

/** @param {string} blank one character */
function createMark(blank) {
  const code = "U+" + blank.codePointAt(0)?.toString(16).toUpperCase().padStart(4, "0");
  return element("span", { class: "blank", "data-mark": MARKS[blank] ?? code }, blank);
}

// Chromium would copy a no-break space as an ordinary space, which gives another key.
document.addEventListener("copy", event => {
  const selection = getSelection();
  const marks = [...document.querySelectorAll("[data-mark='U+00A0']")];
  if (!selection || !marks.some(mark => selection.containsNode(mark, true))) return;
  event.clipboardData?.setData("text/plain", selection.toString());
  event.preventDefault();
});
