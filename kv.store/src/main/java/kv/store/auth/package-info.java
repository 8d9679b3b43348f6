/// Users, roles and permissions as replicated state, and the check whether a user may make a
/// request.
///
/// Read [AuthState] first: the users and roles in one published view. [AuthEdits] changes them on
/// kvd-apply, one log entry at a time. [AccessCheck] checks requests. Commands are checked when
/// they are applied, so that all members reach the same decision; reads are checked before they
/// run. [Account] is a user with the permissions of all its roles in [KeyRanges].
/// [WiderPermission] finds grants that would not narrow a permission.
///
/// Not here: identifying the caller by token, certificate or password (kv.member). This package
/// only receives a user name and the auth revision at which the user was identified. Password
/// hashes are in kv.store.password.
package kv.store.auth;
