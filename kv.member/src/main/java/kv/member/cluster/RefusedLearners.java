package kv.member.cluster;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.membershippb.ClusterMemberAttrSetRequest;
import kv.api.spi.storage.Table;
import kv.raft.model.ConfChange;
import kv.store.mvcc.WriteTxn;
import kv.store.rows.TableRows;
import kv.store.schema.ClusterRows;
import kv.store.schema.MemberRow;

/// Learners that an etcd member added and that this member refused because of its own limit.
///
/// etcd members with a higher limit may have accepted such a learner, but the log does not contain
/// their decision. If the learner publishes its name, or is promoted or removed later, they have
/// accepted it. This member must then add it too; otherwise it would miss a voter and could commit
/// entries without a quorum. Confined to kvd-apply, except [#newest()].
final class RefusedLearners {

    private static final String KEY = ClusterRows.REFUSED_LEARNER_PREFIX;
    private static final int MAX_LEARNERS = 64;

    private final TreeMap<Long, MemberRow> learners = new TreeMap<>();
    private volatile List<MemberRow> newest = List.of();

    /// Reads the refused learners from the tables.
    RefusedLearners(TableRows stored) {
        stored.rows(Table.CLUSTER).forEach((key, row) -> {
            if (ClusterRows.version(key).startsWith(KEY)) {
                MemberRow learner = MemberRow.decode(row);
                learners.put(learner.id(), learner);
            }
        });
    }

    /// The learners that were refused since the last change of membership. Any thread.
    List<MemberRow> newest() {
        return newest;
    }

    /// Called after each change of membership. If other members had accepted the newest refused
    /// learners, they would have started before the operator changes something else.
    void membershipChanged() {
        newest = List.of();
    }

    /// Called when this member has refused a change of membership. Stores the learner if the change
    /// would have added one.
    void refused(ConfChanges.Decoded decoded, KvException refusal, WriteTxn txn) {
        boolean tooMany = refusal.code().equals(Optional.of(ErrorCode.TOO_MANY_LEARNERS));
        if (!tooMany || MemberRow.learnerLimit(decoded.context()).isPresent()) {
            return;
        }
        if (learners.size() >= MAX_LEARNERS) {
            forget(learners.firstKey(), txn);
        }
        write(decoded.member(), txn);
    }

    private void write(MemberRow learner, WriteTxn txn) {
        learners.put(learner.id(), learner);
        newest = Stream.concat(newest.stream(), Stream.of(learner)).toList();
        txn.putRow(Table.CLUSTER, key(learner.id()), learner.encode());
    }

    private static byte[] key(long id) {
        return ClusterRows.key(KEY + Long.toHexString(id));
    }

    /// Returns the membership to which published names and URLs must be applied. It includes a
    /// refused learner that publishes: only a member that gets entries from a leader can do so.
    Membership before(ClusterMemberAttrSetRequest published, Membership known) {
        MemberRow learner = learners.get(published.getMemberID());
        return learner == null ? known : known.with(learner);
    }

    /// Returns the membership to which a change must be applied. It includes a refused learner if
    /// the change shows that other members have accepted it.
    Membership before(ConfChanges.Decoded decoded, Membership known) {
        ConfChange.Step step = decoded.change().steps().getFirst();
        MemberRow learner = learners.get(step.nodeId());
        boolean accepted = decoded.promotes() || step.kind() == ConfChange.Kind.REMOVE;
        return learner != null && accepted ? known.with(learner) : known;
    }

    /// Removes a member from the refused learners. Called when a member was added or removed.
    ///
    /// @return whether it was a refused learner
    boolean forget(long id, WriteTxn txn) {
        if (learners.remove(id) == null) {
            return false;
        }
        newest = newest.stream().filter(learner -> learner.id() != id).toList();
        txn.deleteRow(Table.CLUSTER, key(id));
        return true;
    }
}
