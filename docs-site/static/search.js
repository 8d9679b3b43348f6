// Adapts the theme's search to questions, flags and pasted messages, and lets it run under file://.

/**
 * @typedef {{location: string, title: string, text: string, terms?: string}} Section
 * @typedef {{ref: string, score: number, matchData: {metadata: object}}} Match
 */

/** Runs in the worker, before the theme's code. It must not use anything outside itself. */
function adaptSearch() {
  const FILLERS = new Set(("a an and are be can do does for from has have how i if in is it me much "
    + "my need of on or s should still that the there this to was we were what when where which why "
    + "with without").split(" "));
  /** Words that operators use, and the manual's word for the same thing. */
  const SYNONYMS = new Map(Object.entries({
    node: "member", nodes: "member", cert: "certificate", certs: "certificate", dead: "lost",
    config: "configuration", auth: "authentication", k8s: "kubernetes", ui: "console",
  }));
  /** @type {any} the theme's search library */
  let lunr;
  /** @type {Map<string, string>} the stems of each section's title and text, in their order */
  const texts = new Map();
  /** @type {Map<string, string[][]>} the stems of each section's title, and of its search terms */
  const labels = new Map();
  /** @type {string[]} the stems of the question */
  let stems = [];

  /** @param {string} text */
  function stemsOf(text) {
    const words = text.replace(/(?<=[a-z])(?=[A-Z][a-z])/g, " ").toLowerCase()
      .replace(/\b\w+n['’]t\b/g, "not").match(/[a-z0-9]+/g) ?? [];
    return words.filter((word) => !FILLERS.has(word))
      .map((word) => String(lunr.stemmer(new lunr.Token(word))));
  }

  /** A word inside a flag, such as --cert-file, stays as it is. @param {string} question */
  const stemsOfQuestion = (question) => stemsOf(question.replace(/(?<!\S)\w+(?![\w-])/g,
    (word) => SYNONYMS.get(word.toLowerCase()) ?? word));

  /**
   * How much a label has in common with the question, from 0 to 1. Rare words count more.
   * @param {string[]} label @param {(stem: string) => number} rarity
   */
  function similarity(label, rarity) {
    const weight = (/** @type {string[]} */ some) => some.reduce((sum, s) => sum + rarity(s), 0);
    const common = weight([...new Set(label)].filter((stem) => stems.includes(stem)));
    return 2 * common / (weight(label) + weight(stems));
  }

  /** @param {Section[]} sections */
  function setUp(sections) {
    lunr = Reflect.get(self, "lunr");
    const plain = (/** @type {string} */ html) => html.replace(/<.*?>|&\w+;/g, " ");
    for (const { location, title, text, terms = "" } of sections) {
      texts.set(location, ` ${stemsOf(plain(`${title} ${text}`)).join(" ")} `);
      labels.set(location, [plain(title), ...plain(terms).split(";")].map(stemsOfQuestion));
    }
    // The theme ignores the length of a section, so that the longest ones would always win.
    lunr.Builder.prototype.b = function () { this._b = 0.5; };
    lunr.Index.prototype.search = function () {
      /** @type {Match[]} */
      const matches = this.query((/** @type {any} */ query) => {
        for (const stem of stems) {
          // An unknown word may be one that is still being typed.
          query.term(stem in this.invertedIndex ? stem : `${stem}*`, { usePipeline: false });
        }
      });
      const phrase = ` ${stems.join(" ")} `;
      const rarity = (/** @type {string} */ stem) =>
        lunr.idf(this.invertedIndex[stem] ?? {}, sections.length);
      for (const match of matches) {
        match.score *= Math.min(1, Object.keys(match.matchData.metadata).length / stems.length);
        // The longer a phrase, the less likely it is there by chance.
        if (texts.get(match.ref)?.includes(phrase)) match.score *= Math.max(1, stems.length - 0.5);
        const best = Math.max(...(labels.get(match.ref) ?? []).map((l) => similarity(l, rarity)));
        match.score *= 1 + 8 * best ** 2;
        // The theme prefers the introduction of a page to its sections by more than this.
        if (!match.ref.includes("#")) match.score /= 2;
      }
      return matches;
    };
  }

  addEventListener("message", ({ data: message }) => {
    if (typeof message.data === "string") {
      stems = stemsOfQuestion(message.data);
      // Only words go on to the theme, which would read the hyphens of a flag as "without".
      message.data = stems.join(" ");
    } else {
      setUp(message.data.docs);
    }
  });
}

// The theme searches when a key goes up, and would miss text that is pasted with the mouse.
document.querySelector(".md-search__input")
  ?.addEventListener("input", ({ target }) => target?.dispatchEvent(new Event("keyup")));

// Browsers refuse to start a worker from a file:// address, but not from a blob.
window.Worker = class extends Worker {
  constructor() {
    const source = [`(${adaptSearch})();`, Reflect.get(window, "themeSearchWorker")];
    super(URL.createObjectURL(new Blob(source, { type: "text/javascript" })));
  }
};
