/// Snapshots in etcd's format, which are bbolt database files (`.db`). Used for the stream of
/// `Maintenance.Snapshot`, for snapshots sent between peers, and for saved files.
///
/// Writing: [BoltStream] produces the file of an engine snapshot as a stream whose length is known
/// in advance. It runs a `DatabaseBuilder` twice, which reads all rows. `TreeBuilder` forms pages,
/// and a `PageTarget` first counts and then encodes them.
///
/// Reading: [BoltFile] opens and checks a file, [BoltBucket] reads rows in key order,
/// [EngineLoader] copies them into a new engine, [RowSurvey] and [SnapshotStatus] look at them
/// during the check, and [SnapshotTrailer] verifies the SHA-256. `PageLayout` and `Meta` define the
/// format. Any damage is reported as [BoltDamage] with its position.
///
/// [BoltStreamReader] reads the file of a [BoltStream] without random access, for the backup.
///
/// Memory for users' data: 512 KiB and twice the largest row while a stream is read ([BoltStream]),
/// one batch while an engine is filled ([EngineLoader]): 4 MiB, unless the caller allows more.
///
/// A file is written from one engine snapshot in two passes: the first reads lengths and lays out
/// the pages, the second produces the pages in order. So the length is known before the first byte,
/// memory use does not depend on the size of the data, no temporary file is needed, and writes
/// continue. Slow receivers block no thread: the next piece is read on `kvd-read` when the
/// connection is writable.
///
/// Not supported: transactions, free lists and changing a file in place.
package kv.store.bolt;
