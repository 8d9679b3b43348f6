// The field in which a value is edited. This is the library Ace, without the inline styles and the
// workers that the content security policy forbids.

import "../libraries/ace.js";
import "../libraries/ext-searchbox.js";
import "../libraries/mode-json.js";
import "../libraries/mode-yaml.js";
import { loadExactly } from "./lines.js";

/** Ace draws a wrapped line as a whole after each key press, which takes a second for a megabyte. */
const HUGE_LINE = /^.{20001}/m;

ace.config.set("useStrictCSP", true);

/** One command, such as "replace all", may make thousands of changes. @param {() => void} action */
function batched(action) {
  let isDue = false;
  return () => {
    if (isDue) return;
    isDue = true;
    queueMicrotask(() => {
      isDue = false;
      action();
    });
  };
}

export class CodeField {
  #editor;
  #currentText = () => "";
  #removeErrorMark = () => {};

  /**
   * @param {HTMLElement} place needs the class "edited"
   * @param {string} describedBy the ids of the elements that explain the field
   * @param {{minLines?: number, maxLines?: number}} [height] makes the field grow with its text
   */
  constructor(place, describedBy, height = {}) {
    const editor = this.#editor = ace.edit(place, {
      enableKeyboardAccessibility: true, textInputAriaLabel: "Value", behavioursEnabled: false, enableMobileMenu: false,
      showPrintMargin: false, showFoldWidgets: false, displayIndentGuides: false, dragEnabled: false, fontSize: "var(--code-size)", ...height
    });
    // The colours are in code.css.
    editor.setTheme(/** @type {any} */ ({ cssClass: "ace-console" }));
    editor.renderer.setScrollMargin(6, 6, 0, 0);
    // These commands need files of Ace that the console does not have.
    for (const name of ["showSettingsMenu", "openCommandPalette", "gotoline", "modeSelect"]) editor.commands.removeCommand(name);
    editor.textInput.getElement().setAttribute("aria-describedby", describedBy);
  }

  get text() {
    return this.#currentText();
  }

  /** Shows another text, with an empty history for undo. @param {string} text @param {() => void} onChange */
  open(text, onChange) {
    this.markError(undefined);
    const previous = this.#editor.session;
    const session = new ace.EditSession("");
    this.#currentText = loadExactly(session.getDocument(), text);
    session.setUndoManager(new ace.UndoManager());
    session.setOptions({ useWorker: false, wrap: !HUGE_LINE.test(text),
      useSoftTabs: !/^\t/m.test(text), tabSize: text.match(/^ {2,8}(?=\S)/m)?.[0].length ?? 2 });
    session.selection.moveTo(0, 0);
    session.on("change", batched(onChange));
    this.#editor.setSession(session);
    previous.destroy();
    this.#editor.resize(true);
  }

  /** Replaces the text in a step that the user can undo. @param {string} text */
  replace(text) {
    this.#editor.setValue(text, -1);
  }

  /** @param {string} syntax "JSON", "YAML" or "TEXT" */
  colourAs(syntax) {
    this.#editor.session.setMode("ace/mode/" + syntax.toLowerCase());
  }

  /** @param {number | undefined} line from 1; undefined removes the mark */
  markError(line) {
    this.#removeErrorMark();
    this.#removeErrorMark = () => {};
    if (line === undefined) return;
    const { session } = this.#editor;
    const row = line - 1;
    const marker = session.addMarker(new ace.Range(row, 0, row, 1), "error-line", "fullLine");
    session.addGutterDecoration(row, "error-number");
    this.#removeErrorMark = () => {
      session.removeMarker(marker);
      session.removeGutterDecoration(row, "error-number");
    };
  }

  /** @param {number} [line] from 1; without it, the cursor stays */
  focus(line) {
    if (line) this.#editor.gotoLine(line, 0, false);
    this.#editor.focus();
  }

  findAndReplace() {
    this.#editor.execCommand("replace");
  }
}
