// Reads keys, and without a quorum those of one member. The page then says so until live.js has
// read them with a quorum.

import { ask } from "../frame/api.js";
import { at } from "../frame/dom.js";
import { Fault, request, urlOf } from "../frame/http.js";

const NO_RESPONSE = [503, 504];

/** The parameter of a read that says whether it needs a quorum. @returns {Record<string, string>} */
export const consistency = () => at("stale").hidden ? {} : { consistency: "s" };

/** @param {string} path @param {import("../frame/api.js").Parameters} parameters @returns {Promise<any>} */
export async function read(path, parameters) {
  const current = at("stale").hidden && await withQuorum(path, parameters);
  if (current) return current;
  const stale = await ask(path, { ...parameters, consistency: "s" });
  at("stale").hidden = false;
  return stale;
}

/** Reads in the background. It never opens the login, which would take the focus. @type {typeof read} */
export const poll = (path, parameters) => request(urlOf(path, parameters));

/** The same for a level or a count. @type {typeof read} */
export const pollTree = (path, parameters) => poll(path, { ...parameters, repeated: true });

/** Gives nothing as soon as the quorum is known to be lost. @param {string} path @param {import("../frame/api.js").Parameters} parameters */
async function withQuorum(path, parameters) {
  const waiting = new AbortController();
  try {
    return await Promise.race([ask(path, parameters),
      new Promise(done => { window.addEventListener("leaderless", () => done(undefined), { signal: waiting.signal }); })]);
  } catch (error) {
    if (error instanceof Fault && NO_RESPONSE.includes(error.status)) return undefined;
    throw error;
  } finally {
    waiting.abort();
  }
}
