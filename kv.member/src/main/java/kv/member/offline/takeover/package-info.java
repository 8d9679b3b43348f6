/// Takes over the data directory of a stopped etcd member (3.4 to 3.7), so that kvd continues as
/// the same member.
///
/// Read [EtcdTakeover]: the steps, and what is valid after a crash
/// between them. `EtcdMemberReader` reads from the database and the log what etcd had applied. The
/// members come from the database (`ListedMembers`) or, before etcd 3.6, from a snapshot file and
/// the log (`ReplayedMembers`). `OriginalFiles` keeps etcd's files, and `KeptVersion` makes sure
/// that the operator can return to etcd. [ReturnInPlace] gives the directory back, and
/// [ReturnToEtcd] marks one whose member has returned with another.
///
/// [MixedDirectoryCheck] refuses a directory in which etcd has run after kvd.
///
/// [TakeoverPreview] makes the same checks for a dry run.
///
/// kvd continues etcd's log in place, because both have the same format (kv.store.wal). Not here:
/// the format of the database (kv.store.bolt), and writing the files for etcd
/// (kv.daemon.offline).
///
/// After etcd's old files were copied over a directory of kvd, the log is applied once more in
/// memory and compared with the engine.
///
/// - The comparison needs the entries since the takeover and `etcd-original/`, or a log that begins
///   at entry 1, and at most an eighth of the heap for the entries. Otherwise the log "may have"
///   another history.
/// - If `member/snap/db` is missing, there is no file `member/snap/*.snap`, and `etcd-original/` is
///   missing too or the comparison is not possible, the directory cannot be told from one of an
///   earlier release, and is not refused.
package kv.member.offline.takeover;
