// Makes the calls of a page under /api/v1. All errors are sentences; show them with explain().

import { confirmed } from "./dialog.js";
import { element, report, run } from "./dom.js";
import { CLOSED, Fault, isDenied, isTemporary, request, requestBytes, stream, urlOf } from "./http.js";
import { ensureLogin, logIn } from "./login.js";

/** @typedef {Record<string, string | number | boolean>} Parameters */

/**
 * Reads something.
 * @param {string} path such as "leases"
 * @param {Parameters} [parameters]
 * @returns {Promise<any>}
 */
export function ask(path, parameters) {
  return withLogin(() => request(urlOf(path, parameters)));
}

/** Reads the bytes of a file. @param {string} path @param {Parameters} parameters */
export function download(path, parameters) {
  return withLogin(() => requestBytes(urlOf(path, parameters)));
}

/** The same for a call that takes its parameters in a body. @param {string} path @param {object} parameters */
export function downloadByPost(path, parameters) {
  return withLogin(() => requestBytes(urlOf(path), parameters));
}

/**
 * Makes a link to a file show the login first, if the session has ended. The browser saves such a file
 * by itself, however large it is, but tells the page of no refusal.
 * @param {HTMLAnchorElement} link
 */
export function downloadAfterLogin(link) {
  link.addEventListener("click", event => {
    event.preventDefault();
    run(null, async () => {
      // A cheap call that the cluster checks, also without a quorum.
      await ask("keys/count", { prefix: "\0", consistency: "s" }).catch(error => isDenied(error) || Promise.reject(error));
      element("a", { href: link.href, download: link.download }).click();
    });
  });
}

/**
 * Makes a call that changes nothing, but takes its parameters in a body.
 * @param {string} path
 * @param {object} parameters
 * @returns {Promise<any>}
 */
export function query(path, parameters) {
  return withLogin(() => request(urlOf(path), parameters));
}

/**
 * Changes something.
 * @param {string} path
 * @param {object} parameters
 * @returns {Promise<any>}
 */
export function change(path, parameters) {
  return withLogin(() => sendChange(path, parameters));
}

/** Also removes the report of the last change. @param {string} path @param {object} parameters @param {Record<string, string>} [headers] */
async function sendChange(path, parameters, headers) {
  report("");
  try {
    return await request(urlOf(path), parameters, headers);
  } catch (error) {
    if (!(error instanceof Fault) || error.status !== 0) throw error;
    throw new Fault("This server is not reachable, or its response was lost. It is unknown whether the change was made."
      + " Check that before you repeat it.", 0);
  }
}

/**
 * Changes something that must be confirmed. The server says what would happen.
 * @param {string} path
 * @param {object} parameters
 * @returns {Promise<any>} undefined if the user cancels
 */
export async function changeIfConfirmed(path, parameters) {
  report("");
  const question = await query("confirmations", { call: path, request: parameters });
  return await confirmed(question)
    ? sendChange(path, parameters, { Confirmation: question.token }) : undefined;
}

/**
 * Makes a call after the login, if that is necessary.
 * @template T
 * @param {() => Promise<T>} call
 */
async function withLogin(call) {
  await ensureLogin();
  try {
    return await call();
  } catch (error) {
    if (!(error instanceof Fault) || error.status !== 401) throw error;
    await logIn().catch(cancelled => { throw Object.assign(cancelled, { cause: error }); });
    return call();
  }
}

const PAUSE_MS = 2000;

/**
 * Receives events until it is closed. Connects again after an interruption, and pauses while the page
 * is not visible, because browsers allow only a few connections to a server.
 * @param {string} path
 * @param {Parameters | (() => Parameters)} parameters a function is called for each connection
 * @param {{event: (data: any) => void, lost: () => void, refused: (error: unknown) => void,
 *   open?: boolean}} handlers `lost` is called when the connection is interrupted; `open` marks a call
 *   that may need no login
 * @returns {() => void} ends the events
 */
export function follow(path, parameters, { event, lost, refused, open = false }) {
  let connection = new AbortController();
  /** @param {AbortSignal} signal */
  const receive = async signal => {
    try {
      if (!open) await ensureLogin();
      await stream(urlOf(path, typeof parameters === "function" ? parameters() : parameters), signal, event);
    } catch (error) {
      if (error instanceof Fault && error.status === 401) return logIn();
      if (!isTemporary(error)) throw error;
    }
    if (!signal.aborted) lost();
    return new Promise(done => setTimeout(done, PAUSE_MS));
  };
  const start = async () => {
    connection.abort(CLOSED);
    connection = new AbortController();
    const { signal } = connection;
    try {
      while (!signal.aborted && !document.hidden) await receive(signal);
    } catch (error) {
      close();
      refused(error);
    }
  };
  const close = () => {
    connection.abort(CLOSED);
    document.removeEventListener("visibilitychange", start);
  };
  document.addEventListener("visibilitychange", start);
  start();
  return close;
}
