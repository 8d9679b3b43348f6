// Says at the top of a page that a member or the quorum is lost.

import { at, element, fill } from "./dom.js";
import { zonedMoment } from "./format.js";
import { request, urlOf } from "./http.js";
import { whoIsThere } from "./login.js";

const EVERY_MS = 10_000;

/** Whether the page was used since the last look. Looks alone must not keep a login alive. */
let used = true;

/** @param {{id: string, name: string, downSince?: string}[]} members */
export const downSince = (members = []) => members.flatMap(member => member.downSince
  ? (member.name || member.id) + " has been down since " + zonedMoment(member.downSince) + "." : []).sort().join(" ");

async function look() {
  const { user, login } = await whoIsThere();
  if (document.hidden || login || user !== "" && !used) return;
  used = false;
  const { verdict, cluster, members = [] } = await request(urlOf("status"));
  const lost = !cluster?.leader || members.some((/** @type {{role: string}} */ member) => member.role === "unreachable");
  at("outage").dataset.level = verdict.level;
  const text = lost ? verdict.sentence + " " + downSince(members) + " " : "";
  if (text !== at("outage").firstChild?.textContent) fill("outage", ...lost ? [text, element("a", { href: "./" }, "See what to do")] : []);
  if (cluster && !cluster.leader) window.dispatchEvent(new CustomEvent("leaderless"));
}

export function watchOutages() {
  const turn = () => look().catch(() => fill("outage")).then(() => { setTimeout(turn, EVERY_MS); });
  for (const use of ["pointermove", "pointerdown", "keydown", "refreshed"]) window.addEventListener(use, () => { used = true; });
  turn();
}
