// Numbers, sizes and times for people.

const whole = new Intl.NumberFormat("en", { maximumFractionDigits: 0 });

/** @param {number | undefined} value */
export function number(value) {
  return value === undefined ? "–" : whole.format(value);
}

/** A number with a noun, such as "3 keys". @param {number} value @param {string} noun */
export function count(value, noun) {
  return number(value) + " " + noun + (value === 1 ? "" : "s");
}

/** Something per second. @param {number | undefined} value */
export function rate(value) {
  if (value === undefined) return "–";
  return value >= 100 ? whole.format(value) : String(Math.round(value * 10) / 10);
}

/** In binary units, as kvsh prints sizes. @param {number | undefined} value */
export function bytes(value) {
  if (value === undefined) return "–";
  const units = ["B", "KiB", "MiB", "GiB", "TiB"];
  let unit = 0;
  while (value >= 1024 && unit < units.length - 1) {
    value /= 1024;
    unit += 1;
  }
  return (unit === 0 || value >= 10 ? Math.round(value) : value.toFixed(1)) + " " + units[unit];
}

/** @param {number} seconds */
export function duration(seconds) {
  if (seconds < 120) return Math.round(seconds) + " s";
  if (seconds < 7200) return Math.round(seconds / 60) + " min";
  if (seconds < 172800) return Math.round(seconds / 3600) + " h";
  return Math.round(seconds / 86400) + " days";
}

/** @param {number} ms */
export function millis(ms) {
  if (ms >= 1000) return (ms / 1000).toFixed(1) + " s";
  return (ms >= 10 ? Math.round(ms) : ms.toFixed(ms >= 1 ? 1 : 2)) + " ms";
}

/** A local date and time, such as 2026-03-01 14:05:09. @param {string | Date} time */
export const moment = time => new Date(time).toLocaleString("sv");

/** The same with its time zone, for a text beside the server's times in UTC. @param {string | Date} time */
export const zonedMoment = time => moment(time) + " " + zone(new Date(time));

/** An offset such as UTC+5:30, because kvd cannot read ambiguous names such as CST. @param {Date} time */
const zone = time => time.toLocaleString("en", { timeZoneName: "shortOffset" }).replace(/.*GMT(\+0$)?/, "UTC");
