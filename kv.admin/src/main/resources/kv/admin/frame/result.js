// A result belongs to the request that produced it. A new request removes it, and it is marked as out
// of date when an input changes or the connection is lost.
//
//   const answer = resultIn(at("answer"), at("form"));
//   onSubmit("form", () => answer.show(() => ask("access/test", fields()), response => fill(…)));

import { element } from "./dom.js";

/**
 * @param {HTMLElement} place is hidden while there is no result
 * @param {HTMLElement[]} inputs the fields from which the request is made, or elements that contain them
 */
export function resultIn(place, ...inputs) {
  const note = element("p", { class: "outdated" });
  /** Counts the requests. The response to an earlier one is ignored. */
  let turn = 0;

  /** Marks the result, also one that has yet to arrive. @param {string} reason */
  const outdate = reason => {
    note.textContent ||= "Possibly out of date: " + reason + ".";
    place.prepend(note);
  };

  const clear = () => {
    turn++;
    place.hidden = true;
    note.textContent = "";
    note.remove();
  };

  /**
   * Removes the result, makes a request, and shows its response. After an error there is no result.
   * @template T
   * @param {() => Promise<T | undefined>} request gives undefined if the user cancels
   * @param {(response: T) => void} draw fills the place
   * @returns {Promise<T | undefined>} the response, if it is shown
   */
  const show = async (request, draw) => {
    clear();
    const mine = turn;
    const response = await request();
    if (mine !== turn || response === undefined) return undefined;
    draw(response);
    if (note.textContent) place.prepend(note);
    place.hidden = false;
    return response;
  };

  for (const input of inputs) input.addEventListener("input", () => outdate("the input has changed since"));
  window.addEventListener("disconnected", () => place.hidden || outdate("the connection was lost since"));
  clear();
  return { show, clear, outdate };
}
