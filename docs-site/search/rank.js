// Ranks the sections of the manual for a question, a flag or a pasted message.
import MiniSearch from "minisearch";
import { stemmer } from "stemmer";

/** @typedef {{address: string, page: string, title: string, text: string, terms: string}} Section */

const FILLERS = new Set(("a about after all an and any are as at be been by can could did do does "
  + "for from get had has have how i if in into is it its me much must my need of on or our s "
  + "should so still that the their them there this to us was we were what when where which why "
  + "will with without would you your").split(" "));
/** Words that operators use, and the manual's word for the same thing. */
const SYNONYMS = new Map(Object.entries({
  node: "member", nodes: "member", cert: "certificate", certs: "certificate", dead: "lost",
  config: "configuration", auth: "authentication", k8s: "kubernetes", ui: "console",
}));
/** The first matching start of an address counts. Most who search want to know what to do. */
const WEIGHTS = Object.entries({
  "CHANGELOG": 0.2,
  "CONTRIBUTING": 0.4,
  "bench/": 0.3,
  "index": 0.7,
  "docs/index": 0.4,
  "docs/internals/": 0.4,
  "docs/reference/old-releases": 0.3,
  "docs/reference/kvd-commands": 0.6,
  "docs/reference/kvsh-commands": 0.6,
  "docs/reference/": 0.8,
});
const MOST_OF_A_PAGE = 2;

/** @type {Map<string, string>} */
const knownStems = new Map();

/** Also splits flags, metrics and the names of alerts into words. @param {string} text */
export function stemsOf(text) {
  const words = text.replace(/([a-z])(?=[A-Z][a-z])/g, "$1 ").toLowerCase()
    .replace(/\b\w+n['’]t\b/g, "not").match(/[a-z0-9]+/g) ?? [];
  return words.filter((word) => !FILLERS.has(word)).map((word) => {
    const stem = knownStems.get(word) ?? stemmer(SYNONYMS.get(word) ?? word);
    knownStems.set(word, stem);
    return stem;
  });
}

/**
 * Indexes the sections, and returns a function that gives the best ones first.
 * @param {Section[]} sections
 * @returns {(question: string) => Section[]}
 */
export function createSearch(sections) {
  const index = new MiniSearch({ fields: ["page", "title", "terms", "text"], tokenize: stemsOf });
  index.addAll(sections.map((section, id) => ({ id, ...section })));
  const texts = sections.map(({ title, text }) => stemsOf(`${title} ${text}`));
  const labels = sections.map(({ title, terms }) => [title, ...terms.split(";")].map(stemsOf));
  /** @type {Map<string, number>} how many sections have each stem */
  const counts = new Map();
  sections.forEach((_, id) => {
    for (const stem of new Set([...texts[id], ...labels[id].flat()])) {
      counts.set(stem, (counts.get(stem) ?? 0) + 1);
    }
  });
  /** Rare words weigh more. @param {string[]} stems */
  const weigh = (stems) => [...new Set(stems)]
    .reduce((sum, stem) => sum + Math.log(1 + sections.length / (counts.get(stem) ?? 1)), 0);

  return (question) => {
    const stems = stemsOf(question);
    /** How much a label has in common with the question, from 0 to 1. @param {string[]} label */
    const similarity = (label) =>
      2 * weigh(label.filter((stem) => stems.includes(stem))) / (weigh(label) + weigh(stems));
    const matches = index.search(question, {
      boost: { page: 0.5, title: 1.5, terms: 2 },
      bm25: { k: 1.2, b: 0.5, d: 0 },
      prefix: (stem) => !counts.has(stem), // it may still be being typed
    }).map(({ id, score }) => {
      const section = sections[id];
      // A flag such as --metrics is also a common word.
      if (section.title === question.trim()) score *= 100;
      score *= WEIGHTS.find(([start]) => section.address.startsWith(start))?.[1] ?? 1;
      score *= 1 + 8 * Math.max(...labels[id].map(similarity)) ** 2;
      // The longer a phrase, the less likely it is there by chance.
      const hasPhrase = texts[id].some((_, at, text) => stems.every((s, i) => text[at + i] === s));
      return { section, score: hasPhrase ? score * Math.max(1, stems.length - 0.5) : score };
    }).sort((a, b) => b.score - a.score);

    /** @type {Map<string, number>} */
    const shown = new Map();
    return matches.map(({ section }) => section).filter(({ address }) => {
      const [page] = address.split("#");
      const count = (shown.get(page) ?? 0) + 1;
      shown.set(page, count);
      return count <= MOST_OF_A_PAGE;
    });
  };
}
