// What an operator should change, the most urgent first, with the command or the page that does it.

import { ask } from "../frame/api.js";
import { markBlanks } from "../frame/blanks.js";
import { element, fill, say } from "../frame/dom.js";
import { count } from "../frame/format.js";
import { linked, linksOf } from "../cluster/links.js";
import { keepFresh } from "../cluster/page.js";

/** @typedef {{level: string, sentence: string, remedy: string, commands: string[]} & import("../cluster/links.js").Links} Finding */

const EVERY_MS = 30_000;
const LEVELS = /** @type {Record<string, string>} */ ({ problem: "degraded", warning: "concern", tip: "unknown" });

/** @param {Finding} finding */
function draw(finding) {
  const item = element("li", { class: "card", "data-level": LEVELS[finding.level] },
    element("span", { class: "level" }, finding.level),
    element("strong", {}, markBlanks(finding.sentence)), element("p", {}, ...linked(finding.remedy, finding)));
  if (finding.commands.length > 0) {
    item.append(element("pre", { class: "command", tabindex: "0" },
      finding.commands.map(command => "kvsh " + command).join("\n")));
  }
  item.append(linksOf(finding));
  return item;
}

keepFresh(async () => {
  const { rules, findings, unread } = await ask("advice");
  say("summary", (findings.length === 0 ? "Nothing to change. " : "")
    + count(rules, "rule") + " checked."
    + (unread.length === 0 ? "" : " The metrics of " + unread.join(", ") + " could not be read, so some rules were left out."));
  fill("findings", ...findings.map(draw));
}, EVERY_MS);
