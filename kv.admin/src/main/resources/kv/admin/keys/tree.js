// The keys as a tree, or the matches of a search. A folder is read when it is opened, so that a large
// cluster does not slow the page.

import { markBlanks } from "../frame/blanks.js";
import { at, element, explain, input, run } from "../frame/dom.js";
import { count } from "../frame/format.js";
import { isDenied } from "../frame/http.js";
import { fragment, fromFragment, parameter, same, shown } from "../frame/key.js";
import { countNew, createCount } from "./counts.js";
import { offerActions } from "./folder.js";
import { pollTree, read } from "./read.js";
import { chooseTabStop, createRow, drawRows, isInView, note } from "./rows.js";
import { selectable } from "./selection.js";

/** @typedef {import("../frame/key.js").Blob} Blob */
/** @typedef {import("./rows.js").Row} Row */
/** @typedef {{name: Blob, folder: boolean}} Entry */
/**
 * @typedef {object} Level what a list shows. It is replaced, never changed, so a late response can be recognized
 * @property {Blob} prefix
 * @property {Entry[]} entries
 * @property {number} pageCount how many pages the user has asked for
 * @property {Blob} [next] where further entries begin
 * @property {number} [revision] at which the first page was read
 */

/** The most entries in a response. */
const PAGE_ENTRIES = 100;

const tree = at("names");
/** The fragments of the open folders, which stay open when the tree is read again. @type {Set<string>} */
const open = new Set();
/** The lists of the tree and of its open folders. @type {WeakMap<HTMLElement, Level>} */
const levels = new WeakMap();
/** Counts the searches and trees. The response to an earlier search is ignored. */
let turn = 0;
/** That of the tree, while the field may hold the next one. */
let separator = "/";

const lists = () => [tree, ...tree.querySelectorAll("ul")];

/** @param {Blob} prefix @returns {Level} */
const unread = prefix => ({ prefix, entries: [], pageCount: 1 });

/** Reads the tree again. @param {Blob} prefix the beginning of all keys */
export async function drawTree(prefix) {
  turn++;
  const wanted = input("separator").value || "/";
  const root = levels.get(tree);
  if (!root || !same(root.prefix, prefix) || wanted !== separator) {
    separator = wanted;
    reset(tree, prefix);
  }
  await load(tree);
}

/** @param {HTMLElement} list @param {Blob} prefix */
function reset(list, prefix) {
  levels.set(list, unread(prefix));
  drawRows(list, [note("loading")]);
}

/** Reads a list and the open folders in it for the user. @param {HTMLElement} list */
async function load(list) {
  const level = levels.get(list);
  if (!level) return;
  try {
    await readAgain(list, level, read);
  } catch (error) {
    if (levels.get(list) === level) showFailure(list, error);
    return;
  }
  countNew();
  await Promise.all(lists().filter(inner => inner.parentElement?.parentElement === list).map(load));
}

/** @param {HTMLElement} list @param {unknown} error thrown again, unless the user lacks a right */
function showFailure(list, error) {
  const level = levels.get(list);
  if (level && !isDenied(error)) levels.set(list, unread(level.prefix));
  else levels.delete(list);
  drawRows(list, [note(isDenied(error) ? "Your user may not read any of these keys." : "not read")]);
  if (!isDenied(error)) throw error;
}

/** @type {import("./live.js").Update} */
export async function updateTree(revision) {
  for (const list of lists()) {
    const level = levels.get(list);
    if (level && level.revision !== revision && isInView(list)) await readAgain(list, level, pollTree);
  }
}

/** Reads as many entries as a list has. @param {HTMLElement} list @param {Level} old @param {typeof read} reader */
async function readAgain(list, old, reader) {
  const wanted = Math.min(old.entries.length, old.pageCount * PAGE_ENTRIES);
  let level = { ...unread(old.prefix), pageCount: old.pageCount };
  do level = await withNextPage(level, reader);
  while (level.next && level.entries.length < wanted);
  if (levels.get(list) === old) draw(list, level);
}

/** @param {Level} level @param {typeof read} reader @returns {Promise<Level>} */
async function withNextPage(level, reader) {
  const { entries, next, revision } = await reader("keys/level",
    { ...parameter("prefix", level.prefix), separator, ...level.next && parameter("after", level.next) });
  return { revision, ...level, entries: [...level.entries, ...entries], next };
}

/** @param {HTMLElement} list @param {Level} level */
function draw(list, level) {
  levels.set(list, level);
  const rows = level.entries.map(entry => (entry.folder ? folder : leaf)(entry.name, level.prefix));
  if (level.next) rows.push(command("Show more", level.pageCount, () => showMore(list)));
  drawRows(list, rows.length > 0 ? rows : [note("There are no such keys.")]);
}

/** @param {HTMLElement} list */
async function showMore(list) {
  const mine = turn;
  const old = /** @type {Level} */ (levels.get(list));
  const level = await withNextPage({ ...old, pageCount: old.pageCount + 1 }, read);
  if (mine !== turn || !levels.has(list)) return;
  draw(list, level);
  countNew();
}

/**
 * A row that reads further rows. It is another row afterwards, so the first new one gets the focus.
 * @param {string} label @param {number} position @param {() => Promise<void>} action @returns {Row}
 */
function command(label, position, action) {
  return { id: label + position, create: () => {
    const item = element("div", { class: "more" }, label);
    item.addEventListener("click", () => run(null, action));
    return createRow(item);
  } };
}

/** The part of a name after the folder that contains it. @param {Blob} name @param {Blob} prefix */
function ending(name, prefix) {
  const end = prefix.text?.lastIndexOf(separator) ?? -1;
  return name.text !== undefined && prefix.text !== undefined && name.text !== prefix.text
    ? shown({ text: name.text.slice(end < 0 ? 0 : end + separator.length) }) : shown(name);
}

/** @param {Blob} name @param {Blob} prefix @returns {Row} */
function leaf(name, prefix) {
  return { id: fragment(name), create: () => createRow(selectable(element("a", {
    href: fragment(name), ...(same(name, fromFragment()) && { "aria-current": "true" })
  }, markBlanks(ending(name, prefix))), name, false)) };
}

/** @param {Blob} name @param {Blob} prefix @returns {Row} */
function folder(name, prefix) {
  const id = "folder" + fragment(name);
  return { id, create: () => {
    const list = element("ul", { id, role: "group" });
    const menu = element("button", { type: "button", class: "actions", tabindex: "-1", "aria-label": "Actions for " + shown(name) });
    const item = element("div", { "aria-expanded": "false", "aria-owns": id }, markBlanks(ending(name, prefix)), " ", createCount(name), menu);
    const row = createRow(selectable(item, name, true), list);
    item.addEventListener("click", event => {
      item.focus();
      if (event.target === menu) run(null, () => offerActions(name));
      else if (item.ariaExpanded === "true") collapse(list, name);
      else load(expand(list, name)).catch(explain);
    });
    if (open.has(fragment(name))) expand(list, name);
    return row;
  } };
}

/** @param {HTMLElement} list @param {Blob} name */
function expand(list, name) {
  open.add(fragment(name));
  list.previousElementSibling?.setAttribute("aria-expanded", "true");
  reset(list, name);
  return list;
}

/** @param {HTMLElement} list @param {Blob} name */
function collapse(list, name) {
  open.delete(fragment(name));
  list.previousElementSibling?.setAttribute("aria-expanded", "false");
  levels.delete(list);
  drawRows(list, []);
}

/** Opens the folders that contain a key. The next reading of the tree fills them. @param {Blob} key */
export function openTo(key) {
  const text = key.text ?? "";
  for (let end = text.indexOf(separator, 1); end >= 0; end = text.indexOf(separator, end + 1)) {
    const name = { text: text.slice(0, end + separator.length) };
    const list = document.getElementById("folder" + fragment(name));
    if (list && !levels.has(list)) expand(list, name);
    open.add(fragment(name));
  }
}

/** Marks the key that is shown. @param {Blob} key */
export function markCurrent(key) {
  for (const link of tree.querySelectorAll("a")) {
    if (link.getAttribute("href") === fragment(key)) link.setAttribute("aria-current", "true");
    else link.removeAttribute("aria-current");
  }
  chooseTabStop();
}

/**
 * Finds keys that contain a text. That may read all keys, so it is not repeated after changes.
 * @param {Blob} prefix @param {{text: string, values: boolean, ignoreCase: boolean, regex: boolean}} query
 */
export async function drawMatches(prefix, query) {
  const mine = ++turn;
  levels.delete(tree);
  drawRows(tree, [note("searching")]);
  /** @param {Row[]} earlier @param {number} searchedBefore @param {Record<string, string>} after */
  const search = async (earlier, searchedBefore, after) => {
    const found = await read("keys/search", { ...parameter("prefix", prefix), ...query, ...after });
    if (mine !== turn) return;
    const searched = searchedBefore + found.searched;
    const rows = [...earlier, ...found.keys.map((/** @type {Blob} */ key) => leaf(key, {}))];
    const more = command("Search on", searched, () => search(rows, searched, parameter("after", found.next)));
    const summary = rows.length === 0 ? "No match in " + count(searched, "key") + (found.next ? " so far." : ".")
      : count(searched, "key") + " searched. The matches do not update by themselves.";
    drawRows(tree, [...rows, ...found.next ? [more] : [], note(summary)]);
  };
  await search([], 0, {}).catch(error => mine === turn && showFailure(tree, error));
}
