package kv.member.storage.takeover;

import java.nio.file.Path;
import kv.member.cluster.Membership;
import kv.store.wal.WalPosition;

/// The state of a stopped etcd member.
///
/// @param database the database file
/// @param at position in the log of the newest entry in the database
/// @param members the members at that position
record EtcdMember(Path database, WalPosition at, Membership members) {
}
