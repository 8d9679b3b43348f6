// Splits an export into smaller exports, so that the server imports a file of any size with little
// memory. The format is described in kv.client's Export.

/** @typedef {{bytes: Uint8Array, firstLine: number}} Part */

/** The server takes 3 MB, and 200,000 commas and opening brackets. A character has up to 3 bytes. */
const MAX_CHARS = 900_000;
const MAX_SIGNS = 150_000;
const MAX_BYTES = 3_000_000;
const BEGINNING = '{"kvsh_export":2,';
const END = '{"end":true}\n';

/** @param {string} text @param {RegExp} pattern */
const occurrences = (text, pattern) => text.match(pattern)?.length ?? 0;

/** The server says what is wrong with a record. @param {string} record @returns {{lease?: string, key?: string, key_base64?: string}} */
function fieldsOf(record) {
  try {
    return record.includes('"lease"') ? JSON.parse(record) : {};
  } catch {
    return {};
  }
}

/** @param {Uint8Array} bytes @returns {string} empty if it is not UTF-8 */
function textOf(bytes) {
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    return "";
  }
}

/** Each part repeats the first line, and the lines of its keys' leases. @param {string} text @returns {Part[]} */
function splitExport(text) {
  const [header, ...records] = text.split(/(?<=\n)(?=\{)/);
  /** The lines of the leases by their IDs. @type {Map<string | undefined, string>} */
  const leases = new Map();
  const begin = (/** @type {number} */ firstLine) => ({ text: header, signs: 0, firstLine, leases: new Set() });
  const parts = [begin(1)];
  let line = 2;
  for (const record of records) {
    const { lease, key, key_base64: binaryKey } = fieldsOf(record);
    const signs = occurrences(record, /[,[{]/g);
    let part = parts[parts.length - 1];
    if (part.signs > 0 && (part.text.length + record.length > MAX_CHARS || part.signs + signs > MAX_SIGNS)) {
      part.text += END;
      parts.push(part = begin(line));
    }
    if (lease !== undefined && (key ?? binaryKey) === undefined) leases.set(lease, record);
    else if (!part.leases.has(lease)) part.text += leases.get(lease) ?? "";
    part.leases.add(lease);
    part.text += record;
    part.signs += signs;
    line += occurrences(record, /\n/g);
  }
  // The last part gets no end of its own, so that an incomplete file is refused.
  return parts.map(part => ({ bytes: new TextEncoder().encode(part.text), firstLine: part.firstLine }));
}

/** @param {File} file @returns {Promise<Part[]>} */
export async function partsOf(file) {
  const isExport = await file.slice(0, BEGINNING.length).text() === BEGINNING;
  const bytes = isExport || file.size <= MAX_BYTES ? new Uint8Array(await file.arrayBuffer()) : undefined;
  const text = isExport && bytes ? textOf(bytes) : "";
  const parts = text ? splitExport(text) : bytes && [{ bytes, firstLine: 1 }];
  if (!parts || parts.some(part => part.bytes.length > MAX_BYTES)) {
    throw new Error((text ? "A key in the file takes more than 3 MB." : "The file is larger than 3 MB, and is no intact export.") + " Use kvsh import.");
  }
  return parts;
}
