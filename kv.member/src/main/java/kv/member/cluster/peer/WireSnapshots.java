package kv.member.cluster.peer;

import java.util.List;
import kv.api.pb.raftpb.Snapshot;
import kv.api.pb.raftpb.SnapshotMetadata;
import kv.raft.model.ConfState;
import kv.raft.model.NodeIds;
import kv.raft.model.SnapshotMeta;

/// Converts the metadata of snapshots between the Raft core and raftpb. Stateless.
public final class WireSnapshots {

    private WireSnapshots() {
    }

    /// Converts the metadata of a snapshot to raftpb. The result has no content.
    public static Snapshot of(SnapshotMeta meta) {
        return Snapshot.newBuilder().setMetadata(SnapshotMetadata.newBuilder()
                .setIndex(meta.index()).setTerm(meta.term()).setConfState(of(meta.confState())))
                .build();
    }

    /// Converts a membership to raftpb.
    public static kv.api.pb.raftpb.ConfState of(ConfState state) {
        return kv.api.pb.raftpb.ConfState.newBuilder()
                .addAllVoters(list(state.voters()))
                .addAllLearners(list(state.learners()))
                .addAllVotersOutgoing(list(state.votersOutgoing()))
                .addAllLearnersNext(list(state.learnersNext()))
                .setAutoLeave(state.autoLeave())
                .build();
    }

    /// Converts the metadata of a received snapshot.
    ///
    /// @throws BadMessage if the snapshot has no position in the log, or an impossible membership
    public static SnapshotMeta meta(Snapshot snapshot) throws BadMessage {
        SnapshotMetadata metadata = snapshot.getMetadata();
        kv.api.pb.raftpb.ConfState state = metadata.getConfState();
        if (metadata.getIndex() <= 0 || metadata.getTerm() <= 0
                || state.getVotersCount() == 0 || state.getVotersOutgoingCount() > 0
                || state.getVotersList().contains(0L) || state.getLearnersList().contains(0L)) {
            throw new BadMessage("invalid snapshot: term " + metadata.getTerm() + ", index "
                    + metadata.getIndex() + ", voters " + state.getVotersCount());
        }
        return new SnapshotMeta(metadata.getIndex(), metadata.getTerm(), new ConfState(
                ids(state.getVotersList()), ids(state.getLearnersList()),
                NodeIds.of(), NodeIds.of(), false));
    }

    private static NodeIds ids(List<Long> ids) {
        return NodeIds.of(ids.stream().mapToLong(Long::longValue).toArray());
    }

    private static List<Long> list(NodeIds ids) {
        return java.util.Arrays.stream(ids.toArray()).boxed().toList();
    }
}
