// The page of keys. The fragment of the URL is the key that is shown, so that the browser's back
// button works and a key can be linked.

import { at, element, explain, fill, input, onSubmit, run, say } from "../frame/dom.js";
import { isDenied } from "../frame/http.js";
import { fragment, fromFragment } from "../frame/key.js";
import { ownRights } from "../frame/rights.js";
import { createKey } from "./editor.js";
import { deleteAll } from "./folder.js";
import { drawMatches, drawTree, markCurrent, openTo } from "./tree.js";
import { showKey } from "./value.js";

const TYPING_MS = 250;

const prefix = () => ({ text: input("prefix").value });

/** Reads the tree or the matches again. */
async function refresh() {
  const text = input("text").value;
  // Without a prefix, "these" would be the whole cluster. A folder has its own menu.
  at("delete-all").hidden = text !== "" || prefix().text === "";
  try {
    if (text === "") await drawTree(prefix());
    else await drawMatches(prefix(), text, input("values").checked);
  } catch (error) {
    const denied = isDenied(error);
    fill("names", element("li", { class: "empty" },
      denied ? "Your user may not read any of these keys." : "not read"));
    if (!denied) throw error;
  }
  const { root, writable } = await ownRights();
  at("tree").classList.toggle("unwritable", !root && writable.length === 0);
  say("narrowed", root ? "" : "These are the keys that your user may read.");
}

/** Shows the key in the fragment. */
async function show() {
  explain(undefined);
  const key = fromFragment();
  markCurrent(key);
  await showKey(key);
}

/** @type {number | undefined} */
let typing;
input("prefix").addEventListener("input", () => {
  clearTimeout(typing);
  typing = setTimeout(() => run(null, refresh), TYPING_MS);
});
onSubmit("search", () => {
  clearTimeout(typing);
  return refresh();
});
at("reload").addEventListener("click", () => location.reload());
at("new").addEventListener("click", () => createKey(prefix().text));
at("delete-all").addEventListener("click", () => run(null, () => deleteAll(prefix())));
window.addEventListener("folder", () => run(null, () => Promise.all([refresh(), showKey(fromFragment())])));
window.addEventListener("hashchange", () => run(null, show));
window.addEventListener("changed", event => run(null, async () => {
  const { key } = /** @type {CustomEvent} */ (event).detail;
  openTo(key);
  if (location.hash === fragment(key)) await show();
  else location.hash = fragment(key);
  await refresh();
}));

openTo(fromFragment());
run(null, () => Promise.all([refresh(), show()]));
