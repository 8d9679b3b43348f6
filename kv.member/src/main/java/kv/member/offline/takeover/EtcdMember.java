package kv.member.offline.takeover;

import com.google.protobuf.ByteString;
import java.nio.file.Path;
import kv.member.cluster.Membership;
import kv.store.wal.WalPosition;

/// The state of a stopped etcd member.
///
/// @param database the database file
/// @param at position in the log of the newest entry in the database
/// @param members the members at that position
/// @param latest the members at the end of the log, whose last entries may not be committed
/// @param metadata the log's metadata record, with the ids of the member and its cluster
record EtcdMember(Path database, WalPosition at, Membership members, Membership latest,
        ByteString metadata) {
}
