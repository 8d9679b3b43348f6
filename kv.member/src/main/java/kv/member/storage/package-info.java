/// Manages the storage engine in the data directory, and replaces it atomically when a snapshot is
/// installed: after a crash, the member has either the old or the new engine.
///
/// [Engines][kv.member.storage.Engines] is the interface;
/// [DirectoryEngines][kv.member.storage.DirectoryEngines] implements it on disk, and completes an
/// interrupted replacement at start. [ReadOnlyEngine][kv.member.storage.ReadOnlyEngine] opens the
/// engine of a stopped member. [LoadedSnapshot][kv.member.storage.LoadedSnapshot] fills an engine
/// with a database file. [KeyIndexSaver][kv.member.storage.KeyIndexSaver] keeps the saved key index
/// of the engine recent.
///
/// An engine is synced after `--snapshot-count` entries or 64 MB, and the log before that point is
/// then released. It is also synced a minute after a commit, which limits what a damaged log can
/// lose, and at its first commit, so that a member without its log is not taken for a new one.
///
/// Opening an engine for writing can destroy data: RocksDB deletes the files that a damaged
/// manifest no longer lists. So a start opens it with `openReadOnly`, checks the log against it and
/// builds the key index; only then is it opened for writing and the log repaired. The log is read
/// once. `openReadOnly` and `verify` with progress are optional for plugins. Without the first, a
/// start opens the engine for writing at once, and the tools read a temporary copy
/// (`ReadOnlyEngine`).
///
/// The saved key index is written
///
/// - at a stop, if the member has more than 16 MB of data;
/// - while the member runs, when a start would read more than 64 MB. For this estimate, 512 bytes
///   are added to the size of each row. For a large index the rows must also reach twice its size,
///   where values count with an eighth. Writing takes at most 3 % of the time, so under a heavy
///   load more rows gather;
/// - after a compaction, if all rows are more than that. A compaction beyond the file's revision
///   makes it useless; Kubernetes' next one stays below.
///
/// A running member writes it only if 256 MB stay free on the disk. A failure is a warning, and is
/// retried after a minute. Writing starts over after its pause if a compaction passes the revision
/// of the new file, or waits for it while the data exceeds its share of the heap.
///
/// A start deletes only files that kvd has written. A refused one may leave an empty `lock`, or the
/// files of a new member.
///
/// Not here: how a snapshot is received (kv.member.storage.snapshot).
package kv.member.storage;
