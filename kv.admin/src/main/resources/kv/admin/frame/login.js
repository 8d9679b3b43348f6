// Knows who is logged in, and shows the login where it is necessary. The page stays as it is, so a
// session that has ended loses no input.

import { askUser } from "./dialog.js";
import { at, button, element } from "./dom.js";
import { Fault, request, urlOf } from "./http.js";

/** @typedef {{user: string, login: boolean}} Visitor */

/** @type {Promise<Visitor> | undefined} */
let visitor;
/** The open login dialog. @type {Promise<void> | undefined} */
let dialog;

/** Asks the server once who is logged in. */
export function whoIsThere() {
  visitor ??= request(urlOf("session")).catch(() => ({ user: "", login: false }));
  return visitor;
}

/** Shows the user and a button for login or logout in the header. */
export async function showUser() {
  const { user, login } = await whoIsThere();
  const place = at("user");
  if (user !== "") {
    place.replaceChildren(element("span", {}, user), button("Log out", async () => {
      await request(urlOf("logout"), {});
      location.reload();
    }));
  } else {
    place.replaceChildren(...(login ? [button("Log in", () => logIn().then(() => location.reload()))] : []));
  }
}

/** Shows the login if it is necessary, and waits for it. */
export async function ensureLogin() {
  if ((await whoIsThere()).login) await logIn();
}

/** Shows the login and waits until a user has logged in. */
export function logIn() {
  dialog ??= untilLoggedIn().finally(() => { dialog = undefined; });
  return dialog;
}

async function untilLoggedIn() {
  const name = element("input", { name: "username", autocomplete: "username", required: "", autofocus: "" });
  const password = element("input", { name: "password", type: "password", autocomplete: "current-password" });
  const fault = element("p", { class: "fault", role: "alert" });
  // A login needs a quorum. Without one, users should not have to try to find that out.
  let trouble = "";
  request(urlOf("health")).then(health => { fault.textContent ||= trouble = health.trouble ?? ""; }, () => {});
  for (;;) {
    const accepted = await askUser("Log in", [
      element("p", { class: "quiet" }, "With your name and password in this cluster."), fault,
      element("label", {}, "Name", name), element("label", {}, "Password", password)], { accept: "Log in" });
    if (!accepted) throw new Fault(trouble || "Log in to see this page.", 403);
    try {
      visitor = Promise.resolve(await request(urlOf("login"), { name: name.value, password: password.value }));
      await showUser();
      window.dispatchEvent(new Event("login"));
      return;
    } catch (error) {
      fault.textContent = error instanceof Error ? error.message : String(error);
      password.value = "";
      name.autofocus = false;
      password.autofocus = true;
    }
  }
}
