/// Snapshots for clients, and for members that are new or far behind.
///
/// [SnapshotStreams] manages those for `Maintenance.Snapshot` and cancels stalled ones;
/// [SnapshotSending] sends a single one. No snapshot leaves a member against its [SnapshotGate].
///
/// [SnapshotSender] sends the current state to a member when the Raft core requests it: as
/// compressed rows ([RowEncoder]), or else as a database file. [SnapshotInstall] installs one in
/// these steps. For rows, the first two overlap; the others are each durable before the next:
///
/// ```
///   1  received and verified                         kvd-snapshot-receive
///   2  loaded into a new engine, which is synced     kvd-snapshot-receive
///      the Raft core accepts it                      kvd-raft
///   3  snapshot record in the log                    kvd-wal
///   4  its state and engine become the member's      kvd-apply, then kvd-engine
///   5  log reset, and acknowledged                   kvd-raft
/// ```
///
/// After a crash before step 3 is complete, the member starts with the old state; after a later
/// one, with the new state (kv.member.storage completes the replacement at start). Damaged,
/// incomplete and unneeded files are deleted; the leader sends another snapshot if necessary.
///
/// The sender first asks `GET /raft/snapshot/rows`. A member that responds with 204 gets the rows
/// without the pages of a file, in LZ4 blocks with checksums. Then each side handles a value once,
/// both work at the same time, and no file is written. etcd, earlier releases of kvd and the engine
/// `heap` get the file.
///
/// In step 4 the member drops its key index and builds the new one, while reads wait. A small index
/// is replaced at once by one that was built from the rows in step 2. Running reads continue on the
/// old engine, which is closed when they end or after 30 seconds. Watchers catch up from the new
/// one.
///
/// Not here: the connection (kv.transport.peer), the file format (kv.store.bolt).
package kv.member.storage.snapshot;
