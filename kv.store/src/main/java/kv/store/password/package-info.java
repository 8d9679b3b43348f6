/// Bcrypt password hashes, as etcd stores them.
///
/// [Bcrypt] has etcd's limits and knows which forms of a hash are accepted. Bouncy Castle computes
/// the hashes.
///
/// Not here: the threads and the cache for logins (kv.member.service.auth).
package kv.store.password;
