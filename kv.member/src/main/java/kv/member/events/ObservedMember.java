package kv.member.events;

import java.util.Optional;
import kv.member.backup.BackupMetrics;
import kv.member.cluster.Cluster;
import kv.member.consensus.ConsensusState;
import kv.member.consensus.ElectionHistory;
import kv.member.consensus.WalLoop;
import kv.member.consensus.apply.Alarms;
import kv.member.storage.snapshot.SnapshotInstall;
import kv.member.upkeep.DataComparisons;
import kv.store.mvcc.MvccStore;
import kv.transport.peer.PeerLinks;

/// The components of a member that are polled for events. Reading their published state never
/// blocks.
///
/// @param id the member's id
public record ObservedMember(long id, ConsensusState consensus, ElectionHistory elections,
        WalLoop wal, PeerLinks links, Cluster cluster, Alarms alarms, MvccStore store,
        SnapshotInstall snapshots, DataComparisons dataComparisons,
        Optional<BackupMetrics> backup) {
}
