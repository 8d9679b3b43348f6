/// Assembles one cluster member from its parts:
///
/// - [Member] opens the state ([MemberState]), and creates the loops ([MemberLoops]), the services
///   ([MemberServices]) and the periodic tasks.
/// - [ThreadedMember] runs the loops on threads. A simulation runs them on a single thread instead.
/// - [RunningMember] is what the server and its HTTP handlers see of it.
///
/// Read [kv.member.call.ServiceGate] for the way of a call to its service, and [MemberLoops] for
/// that of a write from there on.
///
/// | Package | Topic |
/// |---|---|
/// | `call` | the gate: the steps before a service, and the observers of a call |
/// | `call.limit`, `call.audit`, `call.traffic` | limits, who has changed what, who asks how much |
/// | `call.local` | kvd's own calls, under `/kvd/` |
/// | `service` | etcd's services for keys, watches and members, and the threads for reads |
/// | `service.lease`, `service.lease.expiry` | leases, and their remaining time at the leader |
/// | `service.auth`, `service.auth.token`, `service.auth.plugin` | users, logins and tokens |
/// | `service.concurrency`, `service.maintenance` | locks and elections; status, hashes, alarms |
/// | `consensus.command`, `consensus`, `consensus.apply` | a write: proposed, logged, applied |
/// | `cluster`, `cluster.reconfiguration` | the membership, and its changes |
/// | `cluster.bootstrap`, `cluster.dns` | founding and joining a cluster |
/// | `cluster.peer`, `cluster.version` | messages to other members, and what they understand |
/// | `storage`, `storage.snapshot` | the engine in the data directory, and snapshots of it |
/// | `storage.growth` | how much data fits into the heap |
/// | `backup`, `backup.archive` | the writer of the continuous backup, and its format |
/// | `backup.role` | which member writes the backup |
/// | `offline`, `offline.takeover` | the directory of a stopped member, of kvd or of etcd |
/// | `restore` | the revision with which restored data continues |
/// | `upkeep`, `upkeep.timeline` | compactions, checks for damage, the times of revisions |
/// | `upkeep.agreement` | the comparison of a replica with etcd |
/// | `upkeep.space` | compactions that follow the quota and the memory |
/// | `quota` | the metrics and the report of prefix quotas |
/// | `events` | the record of elections, lost members, stalled disks and the like |
/// | `config`, `log`, `loop` | what all others use |
///
/// Records of the log and the audit pass an `OutputQueue`, which is bounded and counts what it
/// drops. `WatchedFiles` checks files twice a second and publishes their content. Virtual threads
/// wait only for sockets and other threads: a file call would hold a carrier, of which there may be
/// only one. Such calls run on `FileThreads`. Plugins get virtual threads, because thousands of
/// their tasks may wait for a server; for those that hang on a file, the program `kvd` has four
/// carriers more than processors.
///
/// Each piece of state has one owner thread:
///
/// - `kvd-peer`: the peer port and all connections to other members. It is an event loop.
/// - `kvd-raft`: the Raft core, waiting proposals and ticks. It is a loop on the thread of
///   `kvd-peer`.
/// - `kvd-wal`: log segments and their sync.
/// - `kvd-apply`: all changes of keys, leases and members, and the published view.
/// - `kvd-lease`: the remaining time of each lease, while this member leads.
/// - `kvd-engine`: all commits, physical deletions and snapshots of the storage engine.
/// - `kvd-rocksdb-clean`: the freeing of RocksDB's disk space, while there is work.
/// - `kvd-index`: the file of the saved index, while it is written.
/// - Event loops: connections of clients, framing, short reads, and the watchers of their
///   connections.
/// - `kvd-read`: short reads that may wait for the disk.
/// - `kvd-prev`: reads of previous key-value pairs for synced watchers.
/// - `kvd-save`: snapshots for clients.
/// - `kvd-range`, `kvd-scan`, `kvd-watch`, `kvd-hash` and `kvd-upkeep`: ranges of thousands of
///   keys, longer ranges, catch-ups of watchers, hashes and defragmentations. They are separate, so
///   that long reads do not delay short ones.
/// - `kvd-fetch`: RocksDB's reads for a batch of rows, once one of them has waited for the disk.
/// - `kvd-log`, `kvd-audit` and `kvd-tracing`: one output each.
/// - `kvd-events` and `kvd-events-file`: the search for events, and their file.
/// - `kvd-files`: the checks and reads of certificates, revocation lists and token keys.
package kv.member;
