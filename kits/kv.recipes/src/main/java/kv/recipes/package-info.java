/// Locks, elections and caches on a jetcd client, for kvd and for etcd. Start with [Lock].
///
/// | Type | For |
/// |---|---|
/// | [Lock], [Election] | one holder at a time, whose [Hold] has a fencing token |
/// | [Cache] | a copy of the keys with a prefix |
/// | [Registration] | a key that exists while the program runs |
/// | [Update] | changing a value that others change too |
/// | [Session] | a lease for keys of your own |
///
/// All types are thread-safe, and their calls block. They repeat a request while the cluster is
/// unavailable. If it refuses a request, they throw jetcd's `EtcdException`. Close them before the
/// client.
///
/// Inside, one rule keeps keys from being stranded: a lease serves one key at a time, and a lease
/// with a write of unknown outcome is revoked. A write that arrives after that fails, and a key
/// that a restore brings back expires. The thread of `Loop` owns all state, and runs no listener.
package kv.recipes;
