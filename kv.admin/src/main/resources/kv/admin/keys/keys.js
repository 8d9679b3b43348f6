// The page of keys. The fragment of the URL is the key that is shown, so that the browser's back
// button works and a key can be linked.

import { ask, changeIfConfirmed } from "../frame/api.js";
import { at, element, explain, fill, input, onSubmit, report, run } from "../frame/dom.js";
import { count } from "../frame/format.js";
import { Fault } from "../frame/http.js";
import { fragment, fromFragment, parameter } from "../frame/key.js";
import { edit } from "./editor.js";
import { drawMatches, drawTree, markCurrent, openTo } from "./tree.js";
import { showKey } from "./value.js";

const TYPING_MS = 250;

const prefix = () => ({ text: input("prefix").value });

/** Reads the tree or the matches again. */
async function refresh() {
  const text = input("text").value;
  at("delete-all").hidden = text !== "";
  try {
    if (text === "") await drawTree(prefix());
    else await drawMatches(prefix(), text, input("values").checked);
  } catch (error) {
    const denied = error instanceof Fault && error.message.includes("permission denied");
    fill("names", element("li", { class: "empty" },
      denied ? "Your user may not read all of these keys. Type the beginning of those that it may read." : "not read"));
    if (!denied) throw error;
  }
}

async function deleteAll() {
  const { revision } = await ask("keys/count", parameter("prefix", prefix()));
  const done = await changeIfConfirmed("keys/delete-all", { prefix: prefix().text, revision });
  if (done) {
    report("Deleted " + count(done.deleted, "key") + ".");
    await refresh();
    await showKey(fromFragment());
  }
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
at("new").addEventListener("click", () => edit({ text: prefix().text }, undefined));
at("delete-all").addEventListener("click", () => run(null, deleteAll));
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
