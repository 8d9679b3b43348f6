/// Stores and replicates the v2 tree: in ordinary v3 keys with a common prefix ([StoredKeys]),
/// which are changed only by v3 transactions. So every member has the same tree, including those
/// that run etcd, and snapshots and backups contain it. v3 clients see these keys when they read
/// all keys.
///
/// Each member keeps a copy of the tree in memory, which follows the stored keys through a v3
/// watch. A command runs on a draft of the copy. The draft is committed by a transaction with the
/// condition that no other command was committed in the meantime. Otherwise the command is executed
/// again on the newer copy.
///
/// Read [KeySpace], then [Replica] (the copy), [Writer] (the transactions), [WatcherHub] (waiting
/// clients) and [Expiry]. All run on one thread, `kvd-v2`. Other threads only queue commands and
/// read single files.
///
/// Not here: what commands do (package `command`).
package kv.plugin.api.v2.store;
