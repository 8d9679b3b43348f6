package kv.member.storage.snapshot;

import com.google.gson.JsonParseException;
import java.io.IOException;
import java.util.Optional;
import kv.api.pb.raftpb.Message;
import kv.member.cluster.Membership;
import kv.member.cluster.UnlistedMember;
import kv.member.log.Log;
import kv.raft.model.ConfState;
import kv.store.schema.V2Cluster;

/// Reads the members from the Raft message that precedes a snapshot. Every version of etcd and kvd
/// puts its member list there, as a document of the v2 store. Stateless.
final class SnapshotMembers {

    private static final Log LOG = Log.of(SnapshotMembers.class);
    private static final String V2_KEYS_MESSAGE =
            "the cluster has keys of etcd's v2 API, which kvd cannot keep";
    private static final String V2_KEYS_ADVICE =
            "copy these keys to the v3 API and delete them, while etcd members are left; etcd needs"
                    + " --enable-v2 for that";

    private SnapshotMembers() {
    }

    /// Returns the members, in the roles that they have in the configuration; empty if the message
    /// has no list.
    ///
    /// @throws IOException if the snapshot must be refused
    static Optional<Membership> of(Message header, ConfState configuration) throws IOException {
        if (header.getSnapshot().getData().isEmpty()) {
            return Optional.empty();
        }
        try {
            V2Cluster cluster = V2Cluster.decode(header.getSnapshot().getData().toByteArray());
            if (cluster.keys()) {
                reportV2Keys(configuration.learners().contains(header.getTo()));
            }
            return Optional.of(Membership
                    .of(cluster.members(), cluster.removed(), cluster.version())
                    .reconciled(configuration));
        } catch (JsonParseException | UnlistedMember unusable) {
            throw refusal(unusable.getMessage(), "make another member the leader");
        }
    }

    /// Handles a snapshot of a cluster that has keys of the v2 API. A learner refuses the snapshot,
    /// so it cannot be promoted before the keys are safe. A voter must accept it and only logs an
    /// error, because the cluster may need its vote.
    private static void reportV2Keys(boolean learner) throws IOException {
        if (learner) {
            throw refusal(V2_KEYS_MESSAGE, V2_KEYS_ADVICE);
        }
        LOG.error(V2_KEYS_MESSAGE, "next-step", V2_KEYS_ADVICE);
    }

    private static IOException refusal(String reason, String nextStep) {
        LOG.error("refused a snapshot", "error", reason, "next-step", nextStep);
        return new IOException(reason + "; " + nextStep);
    }
}
