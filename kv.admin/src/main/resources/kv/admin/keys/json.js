// Lays out JSON as text. Parsing and writing it again would change large numbers.

const TOKENS = /"[^"\\]*(?:\\.[^"\\]*)*"|\{\s*\}|\[\s*\]|[{}[\],:]|[^\s"{}[\],:]+/g;
const MAX_INDENT = 40;

/** Whether a text is a JSON object or list. @param {string} text */
export function isJson(text) {
  try {
    return /^\s*[{[]/.test(text) && Boolean(JSON.parse(text));
  } catch {
    return false;
  }
}

/** @param {string} json */
const tokens = json => (json.match(TOKENS) ?? []).map(token => token.replace(/^([{[])\s+/, "$1"));

/** JSON without blanks. @param {string} json */
export const compact = json => tokens(json).join("");

/** JSON with a line for each field. @param {string} json */
export function indented(json) {
  let depth = 0;
  const lineEnd = () => "\n" + "  ".repeat(Math.min(depth, MAX_INDENT));
  return tokens(json).map(token => {
    if (token === "{" || token === "[") depth += 1;
    else if (token === "}" || token === "]") {
      depth -= 1;
      return lineEnd() + token;
    } else if (token !== ",") return token === ":" ? ": " : token;
    return token + lineEnd();
  }).join("");
}
