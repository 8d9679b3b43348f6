/// Authentication: users, roles, logins, and who makes a call.
///
/// [TokenCallers] identifies the caller for the gate, and [LocalLogin] for kvd's own calls.
/// [ReplicatedAuth] is the service that manages users and roles; [Logins] handles its logins.
/// [Passwords] hashes and verifies passwords outside the event loops, and caches correct ones.
/// Tokens and passwords that plugins check are in kv.member.service.auth.plugin.
///
/// Passwords are hashed outside the event loops, by a few threads with a bounded queue.
///
/// Not here: which calls need a user or the role `root` (kv.member.call), and access to keys. Every
/// member checks commands when it applies them (kv.member.consensus.apply); the services check
/// reads and watches (kv.member.service). Both use kv.store.auth.
package kv.member.service.auth;
