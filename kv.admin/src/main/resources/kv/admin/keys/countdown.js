// Says when the key that is shown expires.

import { say } from "../frame/dom.js";
import { duration, moment } from "../frame/format.js";
import { expiresWith } from "./expiry.js";
import { poll } from "./read.js";

/** The cluster reports whole seconds, so two readings give slightly different ends. */
const JITTER_MS = 2500;

/** The lease whose time is shown. @type {{id: string, endsAt: number} | undefined} */
let lease;

/** @param {string} sentence stays until the next call */
export function sayOfExpiry(sentence) {
  lease = undefined;
  say("expires", sentence);
}

/** @param {string} id the key's lease; empty for none */
export function showExpiry(id) {
  if (id === lease?.id) return;
  sayOfExpiry("It " + expiresWith(id) + ".");
  if (id === "") return;
  lease = { id, endsAt: 0 };
  updateExpiry();
}

/** A renewal changes no revision, so this always reads. After a failure it shows no time. */
export async function updateExpiry() {
  const mine = lease;
  if (!mine) return;
  const seconds = (await poll("keys/expiry", { lease: mine.id }).catch(() => undefined))?.seconds;
  if (mine !== lease) return;
  if (seconds === undefined || seconds < 0) {
    say("expires", seconds === undefined ? "It " + expiresWith(mine.id) + "." : "Its lease " + mine.id + " has ended.");
    return;
  }
  const endsAt = Date.now() + seconds * 1000;
  if (Math.abs(endsAt - mine.endsAt) > JITTER_MS) mine.endsAt = endsAt;
  say("expires", "It expires in " + duration(seconds) + ", at " + moment(new Date(mine.endsAt)) + ", unless its lease " + mine.id + " is renewed.");
}
