package kv.member.offline.takeover;

import java.util.Optional;
import kv.member.cluster.ConfChanges;
import kv.member.cluster.ConfStates;
import kv.member.cluster.Membership;
import kv.member.cluster.UnlistedMember;
import kv.raft.model.ConfChange;
import kv.raft.model.ConfState;
import kv.raft.model.EntryKind;
import kv.raft.model.NodeIds;
import kv.store.wal.EncodedEntry;
import kv.store.wal.WalContents;
import kv.store.wal.WalSnapshot;

/// Reads the members from a database of etcd 3.6 or later, and their roles from the log. After an
/// update from 3.5, the database may still list members that were removed long ago, or mark voters
/// as learners. Stateless.
///
/// Raft's configuration in the database is not used, because in a restored snapshot it is that of
/// the old cluster.
final class ListedMembers {

    private ListedMembers() {
    }

    /// Returns the members after the newest entry that the database has applied. The result is
    /// empty if the list does not belong to this log: it lacks a member, or etcd 3.4 wrote the log.
    /// When etcd 3.4 restores a snapshot of a later version, the list of the old cluster remains.
    static Optional<Membership> at(DatabaseMark database, WalContents found, long index) {
        WalSnapshot base = EtcdMemberReader.snapshot(found, index).orElse(WalSnapshot.NONE);
        if (base.index() > 0 && base.confState().isEmpty()) {
            return Optional.empty(); // only records of etcd 3.4 have no configuration
        }
        Membership listed = database.members();
        ConfState configuration = ConfStates.decode(base.confState());
        for (EncodedEntry entry : found.entries()) {
            if (entry.type() == EntryKind.CONF_CHANGE.ordinal() && entry.index() > base.index()
                    && entry.index() <= index) {
                configuration = apply(configuration,
                        ConfChanges.decode(EntryKind.CONF_CHANGE, entry.content()), listed);
            }
        }
        try {
            return Optional.of(listed.reconciled(configuration));
        } catch (UnlistedMember foreign) {
            return Optional.empty();
        }
    }

    /// An addition has been refused if the id was in use, or is not listed now.
    private static ConfState apply(
            ConfState before, ConfChanges.Decoded change, Membership listed) {
        ConfChange.Step step = change.change().steps().getFirst();
        long id = step.nodeId();
        boolean added = !before.contains(id) && listed.find(id).isPresent();
        NodeIds voters = before.voters();
        NodeIds learners = before.learners();
        return switch (step.kind()) {
            case ADD_VOTER -> (change.promotes() ? learners.contains(id) : added)
                    ? of(voters.with(id), learners.without(id)) : before;
            case ADD_LEARNER -> added ? of(voters, learners.with(id)) : before;
            case REMOVE -> of(voters.without(id), learners.without(id));
            case UPDATE -> before;
        };
    }

    private static ConfState of(NodeIds voters, NodeIds learners) {
        return new ConfState(voters, learners, NodeIds.of(), NodeIds.of(), false);
    }
}
