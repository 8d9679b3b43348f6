// Sends requests to the console's own server. Pages use api.js, which also logs users in.

const PATIENCE_MS = 15000;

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
  // The server limits the time of a change: a defragmentation may take minutes.
  const options = body === undefined ? { signal: AbortSignal.timeout(PATIENCE_MS) } : post(body, headers);
  return (await send(url, options)).json();
}

/** @param {object} body @param {Record<string, string>} [headers] */
const post = (body, headers) => ({ method: "POST", body: JSON.stringify(body), headers: { "Content-Type": "application/json", ...headers } });

/** Reads a file. @param {string} url @param {object} [body] @throws {Fault} */
export async function requestBytes(url, body) {
  return new Uint8Array(await (await send(url, body ? post(body) : {})).arrayBuffer());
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
    throw new Fault("This server is not reachable. Is it running?", 0);
  });
  if (response.status === 414) throw new Fault("This key is too long for the console. Use kvsh.", 414);
  if (!response.ok) throw new Fault(sentence(await response.text()), response.status);
  return response;
}

/** The error in a response. @param {string} text */
function sentence(text) {
  try {
    return JSON.parse(text).error;
  } catch {
    return text.trim();
  }
}
