/// Commands for the data directory of a stopped member: `kvd inspect` shows its ids and positions,
/// `kvd verify` checks it, `kvd migrate` writes it as a directory of etcd, `kvd defrag` gives
/// unused space back, and `kvd hashkv` computes etcd's HashKV, also of etcd's database files.
///
/// Read [OfflineProgram][kv.daemon.offline.OfflineProgram] (the command line), `StoppedMember`
/// (opens and locks the directory), then `EtcdExport` (what etcd needs to continue as the same
/// member).
///
/// Not here: taking over a directory of etcd, which the server does when it starts
/// (kv.member.offline.takeover), and snapshots (kv.daemon.backup).
package kv.daemon.offline;
