// Keeps what Ace would lose of a text: the byte order mark, and the end of each line. Ace has only one
// kind of line end for a whole document.

const BYTE_ORDER_MARK = "\uFEFF";

/**
 * Fills an empty document, and follows its changes. New lines end like the first line of the text.
 * @param {import("ace-builds").Ace.Document} lines
 * @param {string} text
 * @returns {() => string} gives the current text
 */
export function loadExactly(lines, text) {
  const mark = text.startsWith(BYTE_ORDER_MARK) ? BYTE_ORDER_MARK : "";
  /** @type {string[]} */
  let ends = text.match(/\r\n|\r|\n/g) ?? [];
  const usual = ends[0] ?? "\n";
  /** The ends of removed lines, by their place and text, for an undo. @type {Map<string, string[]>} */
  const removed = new Map();
  lines.setValue(text.slice(mark.length));
  lines.on("change", ({ action, start, lines: changed }) => {
    const endCount = changed.length - 1;
    if (endCount === 0) return;
    const id = start.row + ":" + changed.join("\n");
    if (action === "remove") removed.set(id, ends.splice(start.row, endCount));
    else ends = ends.slice(0, start.row).concat(removed.get(id) ?? Array(endCount).fill(usual), ends.slice(start.row));
  });
  return () => mark + lines.getAllLines().map((line, row) => line + (ends[row] ?? "")).join("");
}
