// Adapts the theme's search to questions, flags and pasted messages, and lets it run under file://.

/**
 * @typedef {{location: string, title: string, text: string}} Section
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
  /** @type {Map<string, string[]>} the stems of each section's title and text, in their order */
  const texts = new Map();
  /** @type {string[]} the stems of the question */
  let stems = [];

  /** @param {string} text */
  function stemsOf(text) {
    const words = text.replace(/(?<=[a-z])(?=[A-Z][a-z])/g, " ").toLowerCase()
      .replace(/\b\w+n['’]t\b/g, "not").match(/[a-z0-9]+/g) ?? [];
    return words.filter((word) => !FILLERS.has(word))
      .map((word) => String(lunr.stemmer(new lunr.Token(word))));
  }

  /** @param {Section[]} sections */
  function setUp(sections) {
    lunr = Reflect.get(self, "lunr");
    for (const { location, title, text } of sections) {
      const parts = [title, text].map((html) => stemsOf(html.replace(/<.*?>|&\w+;/g, " ")));
      texts.set(location, parts.map((part) => ` ${part.join(" ")} `));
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
      for (const match of matches) {
        match.score *= Math.min(1, Object.keys(match.matchData.metadata).length / stems.length);
        const [title, text] = texts.get(match.ref) ?? ["", ""];
        // The longer a phrase, the less likely it is there by chance.
        if ((title + text).includes(phrase)) match.score *= Math.max(1, stems.length - 0.5);
        if (title === phrase) match.score *= 2;
        // The theme prefers the introduction of a page to its sections by more than this.
        if (!match.ref.includes("#")) match.score /= 2;
      }
      return matches;
    };
  }

  addEventListener("message", ({ data: message }) => {
    if (typeof message.data === "string") {
      // A word inside a flag, such as --cert-file, stays as it is.
      stems = stemsOf(message.data.replace(/(?<!\S)\w+(?![\w-])/g,
        (/** @type {string} */ word) => SYNONYMS.get(word.toLowerCase()) ?? word));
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
