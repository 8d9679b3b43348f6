// Draws lines over time as SVG.

import { element } from "../frame/dom.js";
import { duration } from "../frame/format.js";

/** @typedef {{name: string, values: (number | null)[]}} Line */

const WIDTH = 360;
const HEIGHT = 100;
const SVG = "http://www.w3.org/2000/svg";

/** @param {string} name @param {Record<string, string>} attributes @param {Node[]} content */
function shape(name, attributes, ...content) {
  const made = document.createElementNS(SVG, name);
  for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, value);
  made.append(...content);
  return made;
}

/**
 * The path of a line. It is interrupted where values are missing.
 * @param {(number | null)[]} values @param {number} top
 */
function path(values, top) {
  const step = WIDTH / Math.max(1, values.length - 1);
  let pen = "M";
  return values.map((value, i) => {
    if (value === null) {
      pen = "M";
      return "";
    }
    // "h0" makes a value between two missing ones a dot.
    const point = pen + (i * step).toFixed(1) + " " + (HEIGHT - (HEIGHT - 2) * value / top).toFixed(1)
      + (pen === "M" ? "h0" : "");
    pen = "L";
    return point;
  }).join("");
}

/**
 * Fills a figure with a chart. The legend has the latest values, or those under the pointer.
 * @param {HTMLElement} figure its first child is the title
 * @param {Line[]} lines
 * @param {(value: number) => string} format
 * @param {number} everySeconds the time between two values
 */
export function drawChart(figure, lines, format, everySeconds) {
  const known = lines.filter(line => line.values.some(value => value !== null));
  const title = /** @type {HTMLElement} */ (figure.firstElementChild);
  if (known.length === 0) {
    figure.replaceChildren(title, element("p", { class: "quiet" }, "No values."));
    return;
  }
  const top = Math.max(...known.flatMap(line => line.values.map(value => value ?? 0)));
  const last = known[0].values.length - 1;
  const cursor = shape("path", { class: "cursor" });
  const legend = element("p", { class: "legend" });
  const time = element("span");
  const ago = (/** @type {number} */ index) => index === last ? "now" : duration((last - index) * everySeconds) + " ago";
  const select = (/** @type {number} */ index) => {
    cursor.setAttribute("d", index === last ? "" : `M${WIDTH * index / last} 0V${HEIGHT}`);
    time.textContent = ago(index);
    legend.replaceChildren(...known.map(({ name, values }, i) =>
      element("span", { "data-line": String(i) }, name + " " + (values[index] === null ? "–" : format(values[index])))));
  };
  const chart = shape("svg", { viewBox: `0 0 ${WIDTH} ${HEIGHT}`, preserveAspectRatio: "none", "aria-hidden": "true" },
    ...known.map((line, i) => shape("path", { d: path(line.values, top || 1), "data-line": String(i) })), cursor);
  chart.addEventListener("pointermove", event => {
    const box = chart.getBoundingClientRect();
    select(Math.round(last * Math.min(1, Math.max(0, (event.clientX - box.left) / box.width))));
  });
  chart.addEventListener("pointerleave", () => select(last));
  select(last);
  figure.replaceChildren(title, element("span", { class: "top" }, "max " + format(top)), chart,
    element("p", { class: "axis" }, element("span", {}, last > 0 ? ago(0) : ""), time), legend);
}
