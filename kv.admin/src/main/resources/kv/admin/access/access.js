// Users, roles and permissions, and what a user may do.

import { ask, change, changeIfConfirmed, query } from "../frame/api.js";
import { markBlanks } from "../frame/blanks.js";
import { askUser, confirmed } from "../frame/dialog.js";
import { at, button, element, fill, input, onSubmit, run, say } from "../frame/dom.js";
import { parameter } from "../frame/key.js";
import { resultIn } from "../frame/result.js";
import { drawTable } from "../frame/table.js";
import { keepFresh, reporter } from "../cluster/page.js";

/** @typedef {{text?: string, base64?: string}} Blob */
/** @typedef {{role: string, type: string, key: Blob, end: Blob, keys: string}} Grant */
/** @typedef {{name: string, roles: string[]}} User */
/** @typedef {{name: string, permissions: Grant[]}} Role */

/** Rarely, because each read of a user or a role is an entry in the log of the cluster. */
const EVERY_MS = 60_000;
const ACTIONS = /** @type {Record<string, string>} */ ({ read: "read", write: "change", readwrite: "read and change" });

/** @type {{enabled: boolean, detailed: number, users: User[], roles: Role[]}} */
let access = { enabled: false, detailed: 0, users: [], roles: [] };

const tested = resultIn(at("tested"), at("test"));
/** To notice the changes of other clients. Empty after a change on this page. */
let lastRead = "";
const outdateTest = () => tested.outdate("users or roles have changed since");

const apply = reporter(() => {
  outdateTest();
  lastRead = "";
  return refresh();
});

/** @param {Grant} grant */
const describe = grant => ACTIONS[grant.type] + " " + grant.keys;

/**
 * Asks before a grave action for which the API demands no confirmation.
 * @param {string} action a name in kv.client's GraveAction
 * @param {string[]} details
 */
async function agreed(action, ...details) {
  const { templates } = await ask("access/questions");
  return confirmed({ question: templates[action].replaceAll("%s", () => details.shift()), typed: "", sample: [] });
}

/** @param {User} user @param {string} role */
async function removeRole(user, role) {
  if (await agreed("REVOKE_ROLE", role, user.name)) await apply(change("access/users/revoke", { user: user.name, role }));
}

/** @param {User} user */
function rolesOf(user) {
  if (access.users.indexOf(user) >= access.detailed) return "not read; see kvsh user get";
  return [...user.roles.map(role => element("span", { class: "role" }, role,
    button("×", () => removeRole(user, role),
      { class: "writes", "aria-label": "Remove the role " + role + " from " + user.name }))),
  button("Add role", () => addRole(user), { class: "writes", "aria-label": "Add role to " + user.name })];
}

/** @param {User} user */
async function addRole(user) {
  const free = [...new Set([...access.roles.map(role => role.name), "root"])].filter(role => !user.roles.includes(role));
  const role = element("select", {}, element("option", { value: "" }, "Choose a role"),
    ...free.map(name => element("option", { value: name }, name)));
  const accepted = await askUser("Give a role to " + user.name, [element("label", {}, "Role", role)],
    { accept: "Add", ready: () => role.value !== "" });
  if (accepted && (role.value !== "root" || await agreed("GRANT_ROOT", user.name))) {
    await apply(change("access/users/grant", { user: user.name, role: role.value }));
  }
}

/** @param {User} user */
async function setPassword(user) {
  const { refusal } = await query("access/users/password-check", { user: user.name });
  if (refusal) throw new Error(refusal);
  const password = element("input", { type: "password", autocomplete: "new-password" });
  const doubt = element("p", { class: "quiet" }, access.enabled ? ""
    : "It has no effect for a user created with --no-password. At etcd, that cannot be checked while authentication is off.");
  if (await askUser("New password for " + user.name, [element("label", {}, "Password", password), doubt],
    { accept: "Change", ready: () => password.value !== "" })) {
    await apply(change("access/users/password", { user: user.name, password: password.value }));
  }
}

/** @type {import("../frame/table.js").Column<User>[]} */
const userColumns = [
  { title: "User", cell: user => user.name },
  { title: "Roles", cell: rolesOf },
  { title: "Actions", type: "actions writes", cell: user => [
    button("Set password", () => setPassword(user), { "aria-label": "Set password of " + user.name }),
    button("Delete", () => apply(changeIfConfirmed("access/users/delete", { user: user.name })),
      { "aria-label": "Delete the user " + user.name })] }
];

/** @param {Role} role */
function permissionsOf(role) {
  if (role.name === "root") return "do everything";
  if (access.roles.indexOf(role) >= access.detailed) return "not read; see kvsh role get";
  return [...role.permissions.map(grant => element("span", { class: "role" }, markBlanks(describe(grant)),
    button("×", () => removePermission(role, grant),
      { class: "writes", "aria-label": "Remove from " + role.name + ": " + describe(grant) }))),
  button("Add permission", () => addPermission(role), { class: "writes", "aria-label": "Add permission to " + role.name })];
}

/** @param {Role} role */
async function addPermission(role) {
  const type = element("select", {}, ...Object.entries(ACTIONS).map(([value, text]) =>
    element("option", { value }, text)));
  const key = element("input", { autocomplete: "off", spellcheck: "false" });
  const scope = element("select", { name: "scope" }, element("option", { value: "prefix" }, "all keys that begin with the key"),
    element("option", { value: "key" }, "only the key"), element("option", { value: "all" }, "all keys of the cluster"));
  const isAll = () => scope.value === "all";
  scope.addEventListener("input", () => { key.disabled = isAll(); });
  const accepted = await askUser("Add a permission to " + role.name, [
    element("label", {}, "Users with this role may", type), element("label", {}, "Key", key), element("label", {}, "For", scope)],
  { accept: "Add", ready: () => key.value !== "" || isAll() });
  if (accepted && (!isAll() || await agreed("GRANT_ALL_KEYS", role.name, type.value))) {
    await apply(change("access/roles/grant",
      { role: role.name, type: type.value, key: isAll() ? "" : key.value, prefix: scope.value !== "key" }));
  }
}

/** @param {Role} role @param {Grant} grant */
async function removePermission(role, grant) {
  if (await agreed("REVOKE_PERMISSION", grant.keys, role.name)) {
    await apply(change("access/roles/revoke", { role: role.name, ...parameter("key", grant.key), ...parameter("end", grant.end) }));
  }
}

/** @type {import("../frame/table.js").Column<Role>[]} */
const roleColumns = [
  { title: "Role", cell: role => role.name },
  { title: "Users with it may", cell: permissionsOf },
  { title: "Actions", type: "actions writes", cell: role => button("Delete",
    () => apply(changeIfConfirmed("access/roles/delete", { role: role.name })),
    { "aria-label": "Delete the role " + role.name }) }
];

/** @type {import("../frame/table.js").Column<Grant>[]} */
const grantColumns = [
  { title: "Role", cell: grant => grant.role },
  { title: "Allows to", cell: grant => markBlanks(describe(grant)) }
];

const refresh = keepFresh(async () => {
  access = await ask("access");
  if (lastRead !== "" && lastRead !== JSON.stringify(access)) outdateTest();
  lastRead = JSON.stringify(access);
  drawTable(at("users"), userColumns, access.users, { key: user => user.name, none: "There are no users." });
  drawTable(at("roles"), roleColumns, access.roles, { key: role => role.name, none: "There are no roles." });
  fill("users-list", ...access.users.map(user => element("option", { value: user.name })));
  at("state").dataset.level = access.enabled ? "healthy" : "concern";
  say("state", access.enabled ? "Authentication is on: clients must log in and have the rights below."
    : "Authentication is off: everybody who reaches the cluster may do everything.");
  say("explanation", access.enabled ? "Without it, every client can read and change everything."
    : "This needs a user root with the role root.");
  say("switch", access.enabled ? "Turn off" : "Turn on");
  at("switch").hidden = false;
}, EVERY_MS);

onSubmit("test", () => tested.show(() => ask("access/test",
  { user: input("tester").value, key: input("key").value, prefix: input("prefix").checked }), answer => {
  at("answer").dataset.level = answer.read || answer.write ? "healthy" : "degraded";
  fill("answer", markBlanks(answer.sentence));
  at("grants").hidden = answer.grants.length === 0;
  drawTable(at("grants"), grantColumns, answer.grants,
    { key: grant => grant.role + " " + describe(grant), none: "No permission concerns these keys." });
}));

onSubmit("add-user", async () => {
  await apply(change("access/users/add", { user: input("new-user").value, password: input("new-password").value }));
  input("new-user").value = input("new-password").value = "";
});

onSubmit("add-role", async () => {
  await apply(change("access/roles/add", { role: input("new-role").value }));
  input("new-role").value = "";
});

const toggle = /** @type {HTMLButtonElement} */ (at("switch"));
toggle.addEventListener("click", () => run(toggle,
  () => apply(changeIfConfirmed(access.enabled ? "access/disable" : "access/enable", {}))));
