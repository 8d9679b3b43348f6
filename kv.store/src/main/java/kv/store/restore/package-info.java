/// Loads the state in memory from a storage engine, at start and from a snapshot.
///
/// [Restored] is that state. Its key index comes from a [SavedIndex] and the later rows, if the
/// file's [SavedIndexOrigin] fits the engine. Otherwise [RestoredKeys] builds it from all rows.
///
/// To build it, several threads read all rows and sort them, and a merge writes each leaf once.
/// With a saved index, a start adds the rows of later revisions in the order of their keys.
///
/// - To save the index, `kvd-index` takes the newest tree for each leaf, and copies the leaf
///   without later versions. So it keeps no replaced pages, and writes continue. A further
///   compaction waits for it.
/// - The file replaces the previous one when the engine has synced that revision.
/// - A start uses it only with an engine that has continued from that state (`SavedIndexOrigin`).
///   The file names the cluster, the member, the engine's directory, which a received snapshot
///   changes, and the position in the log. Checksums of sample rows tell apart two histories of one
///   member.
/// - A compaction beyond the file's revision deletes tombstones that a start would need. It makes
///   the file useless, and the next one is written after the usual pause.
///
/// The sorted runs are released as the index grows. Neither saving the index nor sending a snapshot
/// keeps an index in memory.
package kv.store.restore;
