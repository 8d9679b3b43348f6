// Sends requests to the console's own server. Pages use api.js, which also logs users in.

/** While a request waits, the server is asked this often whether it still runs. */
const PROBE_EVERY_MS = 5000;
const PROBE_LIMIT_MS = 10_000;
/** Longer than the server waits for the cluster in any read. A change, such as a defragmentation, has no limit. */
const READ_LIMIT_MS = 330_000;

/** The reason with which a page aborts its events. */
export const CLOSED = "closed";

/** An error whose message is a sentence for the user. */
export class Fault extends Error {
  /** @param {string} sentence @param {number} status the HTTP status; 0 without a response */
  constructor(sentence, status) {
    super(sentence);
    this.status = status;
  }
}

/** Whether the cluster has refused a call because of the user's rights. @param {unknown} error */
export const isDenied = error => error instanceof Fault && error.message.includes("permission denied");

/** Whether the console or the cluster has not responded. @param {unknown} error */
export const isTemporary = error => error instanceof Fault && [0, 503, 504].includes(error.status);

/**
 * The URL of a call under /api/v1, relative to the page.
 * @param {string} path
 * @param {Record<string, string | number | boolean>} [parameters]
 */
export function urlOf(path, parameters = {}) {
  const query = new URLSearchParams(Object.entries(parameters).map(([name, value]) => [name, String(value)]));
  return "api/v1/" + path + (query.size > 0 ? "?" + query : "");
}

/**
 * Makes a call and returns the response.
 * @param {string} url
 * @param {object} [body] the parameters of a change
 * @param {Record<string, string>} [headers]
 * @returns {Promise<any>}
 * @throws {Fault}
 */
export async function request(url, body, headers = {}) {
  const options = body === undefined ? {} : post(body, headers);
  const limits = body === undefined ? [AbortSignal.timeout(READ_LIMIT_MS)] : [];
  return whileServerRuns(async signal =>
    (await send(url, { ...options, signal: AbortSignal.any([signal, ...limits]) })).json().catch(onLost));
}

/**
 * Waits for a response as long as the server responds to other requests, because slow is not lost.
 * @template T
 * @param {(signal: AbortSignal) => Promise<T>} exchange
 */
async function whileServerRuns(exchange) {
  const lost = new AbortController();
  const probes = setInterval(() => fetch("icon.svg", { cache: "no-store", signal: AbortSignal.timeout(PROBE_LIMIT_MS) })
    .catch(() => lost.abort()), PROBE_EVERY_MS);
  return exchange(lost.signal).finally(() => clearInterval(probes));
}

/** @returns {never} */
function onLost() {
  window.dispatchEvent(new Event("disconnected"));
  throw new Fault("This server is not reachable. Is it running?", 0);
}

/** @param {object} body @param {Record<string, string>} [headers] */
const post = (body, headers) => ({ method: "POST", body: JSON.stringify(body), headers: { "Content-Type": "application/json", ...headers } });

/** Reads a file. @param {string} url @param {object} [body] @throws {Fault} */
export async function requestBytes(url, body) {
  return new Uint8Array(await (await send(url, body ? post(body) : {})).arrayBuffer().catch(onLost));
}

/**
 * Receives server-sent events until they end. EventSource would hide why a request was refused.
 * @param {string} url
 * @param {AbortSignal} signal
 * @param {(data: any) => void} receive
 * @throws {Fault}
 */
export async function stream(url, signal, receive) {
  const body = /** @type {ReadableStream} */ ((await send(url, { signal })).body);
  const reader = body.pipeThrough(new TextDecoderStream()).getReader();
  for (let rest = ""; ;) {
    const { done, value } = await reader.read().catch(() => ({ done: true, value: "" }));
    if (done || signal.aborted) return;
    const events = (rest + value).split("\n\n");
    rest = events.pop() ?? "";
    for (const event of events.filter(text => !text.startsWith(":"))) {
      const data = JSON.parse(event.slice(event.indexOf("{")));
      if (event.startsWith("event: refusal")) throw new Fault(data.error, data.status);
      receive(data);
    }
  }
}

/** @param {string} url @param {RequestInit} options */
async function send(url, options) {
  const response = await fetch(url, { cache: "no-store", ...options }).catch(() => {
    // A page that ends its events has not lost the connection.
    if (options.signal?.reason === CLOSED) throw new Fault("The page has closed the connection.", 0);
    return onLost();
  });
  if (response.status === 414) throw new Fault("This key is too long for the console. Use kvsh.", 414);
  if (response.ok) return response;
  const text = await response.text().catch(onLost);
  const own = errorIn(text);
  // Only a proxy that has got no response sends these without JSON.
  if (own === undefined && [502, 504].includes(response.status)) onLost();
  throw new Fault(own ?? text.trim(), response.status);
}

/** The console's error in a response. @param {string} text @returns {string | undefined} */
function errorIn(text) {
  try {
    return JSON.parse(text).error;
  } catch {
    return undefined;
  }
}
