// The page of keys. The fragment of the URL is the key that is shown, so that the browser's back
// button works and a key can be linked.

import { at, explain, input, onSubmit, run, say } from "../frame/dom.js";
import { fragment, fromFragment, same } from "../frame/key.js";
import { ownRights } from "../frame/rights.js";
import { importFile } from "./bulk.js";
import { updateExpiry } from "./countdown.js";
import { updateCounts } from "./counts.js";
import { createKey } from "./editor.js";
import { deleteAll } from "./folder.js";
import { keepLive } from "./live.js";
import { updateHistory } from "./past.js";
import { drawMatches, drawTree, markCurrent, openTo, updateTree } from "./tree.js";
import { restoreFocus, showKey, showNewKey, updateKey } from "./value.js";

const TYPING_MS = 250;

const prefix = () => ({ text: input("prefix").value });

/** Reads the tree or the matches again. */
async function refresh() {
  const text = input("text").value;
  // Without a prefix, "these" would be the whole cluster. A folder has its own menu.
  at("delete-all").hidden = text !== "" || prefix().text === "";
  if (text === "") await drawTree(prefix());
  else await drawMatches(prefix(), { text, values: input("values").checked, ignoreCase: input("ignore-case").checked, regex: input("regex").checked });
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

/** Changes the fragment without the event hashchange. @param {import("../frame/key.js").Blob} key */
function goTo(key) {
  if (!same(key, fromFragment())) history.pushState(null, "", fragment(key));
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
at("new").addEventListener("click", () => createKey(prefix().text));
at("import").addEventListener("click", () => run(null, importFile));
at("delete-all").addEventListener("click", () => run(null, () => deleteAll(prefix())));
window.addEventListener("folder", () => run(null, () => Promise.all([refresh(), showKey(fromFragment())])));
window.addEventListener("hashchange", () => run(null, show));
window.addEventListener("create", event => {
  const { key } = /** @type {CustomEvent} */ (event).detail;
  goTo(key);
  markCurrent(key);
  showNewKey(key);
});
window.addEventListener("changed", event => run(null, async () => {
  const { key } = /** @type {CustomEvent} */ (event).detail;
  openTo(key);
  goTo(key);
  await show();
  restoreFocus();
  await refresh();
}));

openTo(fromFragment());
run(null, () => Promise.all([refresh(), show()])).then(() => keepLive([updateKey, updateExpiry, updateHistory, updateTree, updateCounts]));
