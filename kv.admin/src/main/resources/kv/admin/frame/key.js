// Keys and values from the server. They may be any bytes: text, or base64 if they are not UTF-8.

import { markBlanks } from "./blanks.js";
import { element } from "./dom.js";

/** @typedef {{text?: string, base64?: string, bytes?: number, cut?: boolean, title?: string}} Blob */

const BASE64 = "base64=";
const MAX_SHOWN = 1000;

/** The blob as text for people. @param {Blob} blob */
export function shown(blob) {
  if (blob.title) return blob.title.slice(0, MAX_SHOWN);
  const text = blob.text ?? (blob.base64 === undefined ? "•••" : "base64:" + blob.base64);
  return blob.cut || text.length > MAX_SHOWN ? text.slice(0, MAX_SHOWN) + " …" : text;
}

/**
 * The parameters of a call for a key or value.
 * @param {string} name
 * @param {Blob} blob
 * @returns {Record<string, string>}
 */
export function parameter(name, blob) {
  return blob.base64 === undefined ? { [name]: blob.text ?? "" } : { [name + "64"]: blob.base64 };
}

/** Whether two blobs are the same key. @param {Blob} one @param {Blob} other */
export const same = (one, other) => one.text === other.text && one.base64 === other.base64;

/** The fragment that stands for a key in the address of the page /keys. @param {Blob} key */
export function fragment(key) {
  return "#" + (key.base64 === undefined ? encodeURIComponent(key.text ?? "") : BASE64 + encodeURIComponent(key.base64));
}

/** The key in a fragment. A user may have typed one that is not encoded. @returns {Blob} */
export function fromFragment() {
  const raw = location.hash.slice(1);
  const binary = raw.startsWith(BASE64);
  const coded = binary ? raw.slice(BASE64.length) : raw;
  let text = coded;
  try {
    text = decodeURIComponent(coded);
  } catch {
    // not encoded
  }
  return binary ? { base64: text } : { text };
}

/** A link to a key on the page /keys. @param {Blob} key */
export function keyLink(key) {
  return element("a", { href: "keys" + fragment(key), class: "code" }, markBlanks(shown(key)));
}
