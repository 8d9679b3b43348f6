/// Authentication: who makes a call, and which calls require a user or the role `root`.
///
/// [TokenCallers] identifies the caller. [AccessGate] checks every call before its service runs, by
/// the table in [CallRules]. [ReplicatedAuth] is the service that manages users and roles; [Logins]
/// handles its logins. [Passwords] hashes and verifies passwords outside the event loops, and
/// caches correct ones. Tokens and passwords that plugins check are in kv.member.auth.plugin.
///
/// Not here: access to keys. Every member checks commands when it applies them (kv.member.apply);
/// the services check reads and watches (kv.member.service). Both use kv.store.auth.
package kv.member.auth;
