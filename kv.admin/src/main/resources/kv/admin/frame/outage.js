// Says at the top of a page that a member, the quorum or the connection is lost.

import { at, element, fill } from "./dom.js";
import { zonedMoment } from "./format.js";
import { Fault, request, urlOf } from "./http.js";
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

/** @param {unknown} error */
function onFailure(error) {
  const lost = error instanceof Fault && error.status === 0;
  // The notice must go when the server is back, also if nobody uses the page.
  used ||= lost;
  at("outage").dataset.level = "degraded";
  fill("outage", ...lost && at("fault").hidden ? ["This server is not reachable, so the page may be out of date."] : []);
}

export function watchOutages() {
  const turn = () => look().catch(onFailure).then(() => { setTimeout(turn, EVERY_MS); });
  for (const use of ["pointermove", "pointerdown", "keydown", "refreshed"]) window.addEventListener(use, () => { used = true; });
  turn();
}
