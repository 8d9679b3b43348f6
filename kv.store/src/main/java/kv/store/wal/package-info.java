/// The write-ahead log in etcd's format. etcd can read logs of kvd, and kvd those of etcd.
///
/// Start at [kv.store.wal.Wal], which appends, syncs and reads back, and
/// [kv.store.wal.WalContents], its content when it was opened. `Frame` has the format. Reading:
/// `SegmentReader` reads and verifies a file, `LogScan` a whole log, and `TornWrite` and
/// `LogRepair` decide whether its end may be removed. Writing: `RecordWriter`. `EntryOffsets` and
/// `EntryReader` find old entries.
///
/// While batches are small, the log writes zeros 256 KiB ahead, so that a sync need not allocate a
/// block. The space of a deleted segment is freed in steps of 2 MiB by a short-lived thread,
/// `kvd-delete`, because a disk that discards blocks serves no sync meanwhile. Segments are not
/// reused: an incomplete write is recognized by the zeros in it.
///
/// Each record of the log stores the running checksum, so reading continues behind a damaged one
/// (`SalvagedLog`).
///
/// Not here: threads (kvd-wal owns a log), the meaning of an entry's data, and the decision when
/// segments are deleted, which depends on what the engine holds durably. Snapshots of the state are
/// taken by the engine; a snapshot record only stores their position.
package kv.store.wal;
