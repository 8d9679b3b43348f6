// Copies a value to the clipboard, or saves it as a file. Both get what is stored, not the form that is shown.

import { download } from "../frame/api.js";
import { at, element, report } from "../frame/dom.js";
import { parameter } from "../frame/key.js";
import { consistency } from "./read.js";

/** @typedef {import("../frame/key.js").Blob} Key */
/** @typedef {Key & {modified: number}} Value */

/** Browsers read the file some time after the click. */
const KEEP_FILE_MS = 60_000;

/** The page has all bytes, unless the value is large. @param {Key} key @param {Value} value */
async function bytesOf(key, { text, base64, cut, modified }) {
  if (cut) return download("keys/download", { ...parameter("key", key), revision: modified, ...consistency() });
  return base64 === undefined ? new TextEncoder().encode(text) : Uint8Array.from(atob(base64), one => one.charCodeAt(0));
}

/** @param {Uint8Array} bytes */
const decode = bytes => new TextDecoder("utf-8", { ignoreBOM: true }).decode(bytes);

/** @param {Uint8Array} bytes */
export const toBase64 = bytes => btoa(Array.from(bytes, byte => String.fromCharCode(byte)).join(""));

/** Completes a text of which the page has only the beginning. @param {Key} key @param {Value} value @returns {Promise<any>} */
export async function withWholeText(key, value) {
  return value.cut ? { ...value, cut: false, text: decode(await bytesOf(key, value)) } : value;
}

/** @param {Key} key @param {Value} value */
export async function saveAsFile(key, value) {
  saveBytes(key.text?.match(/[\p{L}\d][\p{L}\d._-]{0,99}$/u)?.[0] ?? "value", await bytesOf(key, value));
}

/** @param {string} name of the file @param {Uint8Array<ArrayBuffer>} bytes */
export function saveBytes(name, bytes) {
  const href = URL.createObjectURL(new Blob([bytes], { type: "application/octet-stream" }));
  element("a", { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), KEEP_FILE_MS);
}

/** @param {Key} key @param {Value} value */
export async function copy(key, value) {
  const bytes = await bytesOf(key, value);
  // Some clipboards end a text at a zero byte.
  const isText = value.base64 === undefined && !bytes.includes(0);
  const text = isText ? decode(bytes) : toBase64(bytes);
  try {
    await navigator.clipboard.writeText(text);
  } catch {
    copyByCommand(text);
  }
  report(isText ? "Copied the value." : "Copied the value in base64, because it is not text.");
}

/** Needs no secure context. The event carries the text, because a field would change its line ends. @param {string} text */
function copyByCommand(text) {
  const supply = (/** @type {ClipboardEvent} */ event) => {
    event.clipboardData?.setData("text/plain", text);
    event.preventDefault();
  };
  document.addEventListener("copy", supply);
  // Some browsers copy only while something is selected.
  getSelection()?.selectAllChildren(at("facts"));
  const copied = document.execCommand("copy");
  getSelection()?.removeAllRanges();
  document.removeEventListener("copy", supply);
  if (!copied) throw new Error("The browser does not let this page copy. Download the value instead.");
}
