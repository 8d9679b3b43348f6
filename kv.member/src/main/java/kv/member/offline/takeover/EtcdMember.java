package kv.member.offline.takeover;

import com.google.protobuf.ByteString;
import java.nio.file.Path;
import java.util.Optional;
import kv.member.cluster.Membership;
import kv.member.cluster.version.ApplyRules;
import kv.member.storage.LoadedSnapshot;
import kv.store.bolt.BoltFile;
import kv.store.bolt.EngineLoader;
import kv.store.wal.WalPosition;

/// The state of a stopped etcd member.
///
/// @param database the database file
/// @param at position in the log of the newest entry in the database
/// @param members the members at that position
/// @param latest the members at the end of the log, whose last entries may not be committed
/// @param metadata the log's metadata record, with the ids of the member and its cluster
/// @param rules the rules of apply at that position, if the log has an entry with them
/// @param currentTerm the term in the log's state record
record EtcdMember(Path database, WalPosition at, Membership members, Membership latest,
        ByteString metadata, Optional<ApplyRules> rules, long currentTerm) {

    /// What an engine gets from the database.
    EngineLoader.Contents contents(BoltFile file) {
        return LoadedSnapshot.takenOver(file, members, at, rules);
    }
}
