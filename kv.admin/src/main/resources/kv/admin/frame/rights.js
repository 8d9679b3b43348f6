// What the user may do, so that pages offer nothing else. Only the cluster enforces rights: while
// they are not known, everything is offered.

import { ask } from "./api.js";
import { whoIsThere } from "./login.js";

/** @typedef {import("./key.js").Blob} Blob */
/** @typedef {{start: string, end: string}} Range in hexadecimal, so that keys compare as texts */
/** @typedef {{root: boolean, writable: Range[]}} Rights */

/** @type {Rights} */
const ALL = { root: true, writable: [] };
/** @type {Promise<Rights> | undefined} */
let rights;

/** Asks the server once for each login. */
export function ownRights() {
  rights ??= whoIsThere().then(({ user }) => user === "" ? ALL : ask("access/own")).catch(() => ALL);
  return rights;
}

/** Hides what needs the role root. The last answer applies at once, so that the page does not jump. */
export async function hideForbidden() {
  rights = undefined;
  document.body.classList.toggle("limited", sessionStorage.getItem("limited") === "true");
  const limited = !(await ownRights()).root;
  document.body.classList.toggle("limited", limited);
  sessionStorage.setItem("limited", String(limited));
}

/** @param {Blob} key */
function hex({ text, base64 }) {
  const bytes = base64 === undefined ? [...new TextEncoder().encode(text)] : [...atob(base64)].map(one => one.charCodeAt(0));
  return bytes.map(byte => byte.toString(16).padStart(2, "0")).join("");
}

/** Whether the user may change a key. @param {Blob} key */
export async function mayWrite(key) {
  const { root, writable } = await ownRights();
  const wanted = hex(key);
  return root || writable.some(({ start, end }) => end === "" ? wanted === start : wanted >= start && (end === "00" || wanted < end));
}

/** Hides the controls in a place that change a key, if the user may not. @param {HTMLElement} place @param {Blob} key */
export async function markWritable(place, key) {
  place.classList.toggle("unwritable", !await mayWrite(key));
}
