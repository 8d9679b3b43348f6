// The part of the script that all pages share: the user in the header, lost members, and the keyboard.
import { at } from "./frame/dom.js";
import { showUser } from "./frame/login.js";
import { watchOutages } from "./frame/outage.js";
import { hideForbidden } from "./frame/rights.js";

showUser();
hideForbidden();
window.addEventListener("login", hideForbidden);
if (document.body.dataset.page !== "overview") watchOutages();

// On a phone the navigation scrolls. scrollIntoView() would also move the start of the Tab key.
const current = /** @type {HTMLElement} */ (document.querySelector("nav [aria-current]"));
current.parentElement?.scrollTo({ left: current.offsetLeft - (innerWidth - current.offsetWidth) / 2 });

// Not a link, because the fragment of the URL names a key.
at("skip").addEventListener("click", () => at("content").focus());

document.addEventListener("keydown", event => {
  const search = document.querySelector("input[type=search]");
  if (event.key === "/" && search instanceof HTMLElement && !document.activeElement?.matches("input, textarea")) {
    event.preventDefault();
    search.focus();
  }
});
