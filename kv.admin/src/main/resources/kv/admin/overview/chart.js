// A chart with a line for each member over time, drawn by uPlot.

import { element } from "../frame/dom.js";
import uPlot from "../libraries/uplot.js";

/** @typedef {{name: string, values: (number | null)[]}} Line */

/** @typedef {import("../events/events.js").ClusterEvent} ClusterEvent */

const HEIGHT = 150;
const COLOURS = ["--accent", "--second", "--concern", "--third", "--bad", "--quiet", "--ink"];
const FONT = "11px Inter, system-ui, sans-serif";
const BINARY_STEPS = Array.from({ length: 45 }, (_, power) => 2 ** power);

/** A canvas needs the colour itself, not the variable. @param {HTMLElement} probe @param {string} variable */
function colour(probe, variable) {
  probe.style.color = `var(${variable})`;
  return getComputedStyle(probe).color;
}

/** @param {number} seconds since 1970 @param {boolean} exact */
const clock = (seconds, exact) => new Date(seconds * 1000)
  .toLocaleTimeString(undefined, { hour: "2-digit", minute: "2-digit", second: exact ? "2-digit" : undefined, hourCycle: "h23" });

export class Chart {
  /** @type {uPlot | undefined} */
  #plot;
  /** @type {Line[]} */
  #lines = [];
  /** @type {ClusterEvent[]} */
  #events = [];
  #marks = element("div");
  #place = element("div", { class: "plot", "aria-hidden": "true" });
  #legend = element("p", { class: "legend" });
  #probe = element("span", { hidden: "" });
  #format;
  #kind;

  /**
   * @param {HTMLElement} figure
   * @param {(value: number) => string} format
   * @param {"rate" | "latency" | "bytes" | "count"} kind a latency has values only while there are requests
   */
  constructor(figure, format, kind) {
    this.#format = format;
    this.#kind = kind;
    figure.append(this.#place, this.#legend, this.#probe);
    new ResizeObserver(() => this.#plot?.setSize(this.#size())).observe(this.#place);
    matchMedia("(prefers-color-scheme: dark)").addEventListener("change", () => this.#plot?.redraw());
  }

  /** @param {number[]} times in seconds since 1970 @param {Line[]} lines with a value for each time */
  draw(times, lines) {
    const same = String(lines.map(line => line.name)) === String(this.#lines.map(line => line.name));
    const data = /** @type {uPlot.AlignedData} */ ([times, ...lines.map(line => line.values)]);
    this.#lines = lines;
    if (same && this.#plot) {
      this.#plot.setData(data);
    } else {
      this.#plot?.destroy();
      this.#plot = new uPlot(this.#options(), data, this.#place);
      this.#plot.over.append(this.#marks);
    }
    this.mark(this.#events);
    this.#explain();
  }

  /** Marks events; those between the same two values share a mark. @param {ClusterEvent[]} events the oldest first */
  mark(events) {
    this.#events = events;
    const times = this.#plot?.data[0] ?? [];
    const last = times.length - 1;
    const index = (/** @type {ClusterEvent} */ event) =>
      Math.min(last, Math.round((Date.parse(event.time) / 1000 - times[0]) / (times[1] - times[0])));
    this.#marks.replaceChildren(...[...new Set(events.map(index))].filter(place => place >= 0).map(place => {
      const here = events.filter(event => index(event) === place);
      const mark = element("a", { class: "mark", href: "events", tabindex: "-1",
        "data-level": here.some(event => event.trouble) ? "degraded" : "",
        title: here.map(event => clock(Date.parse(event.time) / 1000, true) + " " + event.sentence).join("\n") });
      mark.style.left = 100 * place / last + "%";
      return mark;
    }));
  }

  #size() {
    return { width: this.#place.clientWidth, height: HEIGHT };
  }

  /** @returns {uPlot.Options} */
  #options() {
    const paint = (/** @type {string} */ variable) => () => colour(this.#probe, variable);
    const axis = { font: FONT, stroke: paint("--quiet"), ticks: { show: false }, grid: { stroke: paint("--line"), width: 1 } };
    const steps = this.#kind === "count" ? BINARY_STEPS : undefined;
    return {
      ...this.#size(),
      padding: [8, 16, 0, 0],
      legend: { show: false },
      cursor: { y: false, drag: { x: false }, points: { show: false }, sync: { key: "hour" } },
      scales: { y: { range: (_plot, _least, most) => [0, (most || 1) * 1.1] } },
      axes: [
        { ...axis, size: 24, space: 64, incrs: [60, 120, 300, 600, 900, 1800],
          values: (_plot, times) => times.map(time => clock(time, false)) },
        { ...axis, size: 60, space: 32, ...steps && { incrs: steps },
          values: (_plot, values) => values.map(value => value === 0 ? "0" : this.#format(value)) }],
      series: [{}, ...this.#lines.map((_line, i) => {
        const stroke = paint(COLOURS[i % COLOURS.length]);
        const sparse = this.#kind === "latency";
        return { stroke, width: 1.5, spanGaps: sparse, points: { show: sparse, size: 2.5, width: 0, fill: stroke } };
      })],
      hooks: { setCursor: [() => this.#explain()] }
    };
  }

  /** The legend has the latest values, or those under the pointer. */
  #explain() {
    const index = this.#plot?.cursor.idx ?? -1;
    const time = this.#plot?.data[0][index];
    this.#legend.replaceChildren(...this.#lines.map(({ name, values }, i) => {
      const value = values.at(index) ?? null;
      return element("span", { "data-line": String(i % COLOURS.length) }, name + " " + (value === null ? "–" : this.#format(value)));
    }), element("time", {}, time === undefined ? "" : clock(time, true)));
  }
}
