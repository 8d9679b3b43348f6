// The links of a warning: to the page on which to act, and to its section of the manual.

import { element } from "../frame/dom.js";

/** @typedef {{page: string, manual: string}} Links */

const MANUAL_PAGE = /(docs\/[\w/-]+\.md(?:#[\w-]+)?)/;

/** A program that embeds kvd has no manual. */
const hasManual = () => document.querySelector("nav a[href^='manual/']") !== null;

/**
 * The links below a warning. Leaves out the page that is open, and one that the user may not open.
 * @param {Links} links
 */
export function linksOf({ page, manual }) {
  const all = element("span", { class: "links" });
  const entry = document.querySelector(`nav a[href='${page === "overview" ? "./" : page}']`);
  if (entry && !entry.hasAttribute("aria-current") && entry.checkVisibility()) {
    all.append(element("a", { href: entry.getAttribute("href") ?? "" }, "Go to " + entry.textContent));
  }
  if (hasManual()) all.append(element("a", { href: "manual/" + manual }, "Read more in the manual"));
  return all;
}

/**
 * An advice, in which the name of the warning's page of the manual is a link.
 * @param {string} text
 * @param {Links} links
 */
export function linked(text, { manual }) {
  return text.split(MANUAL_PAGE).map((part, i) => i % 2 === 1 && manual.startsWith(part) && hasManual()
    ? element("a", { href: "manual/" + manual }, part) : part);
}
