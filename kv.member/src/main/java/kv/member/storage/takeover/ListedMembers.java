package kv.member.storage.takeover;

import com.google.protobuf.ByteString;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import kv.member.cluster.ConfChanges;
import kv.member.cluster.ConfStates;
import kv.member.cluster.Membership;
import kv.raft.model.ConfChange;
import kv.raft.model.ConfState;
import kv.raft.model.EntryKind;
import kv.store.wal.EncodedEntry;
import kv.store.wal.WalContents;
import kv.store.wal.WalSnapshot;

/// Reads the members from a database of etcd 3.6 or later. Ignores those that do not occur in the
/// log, because after an update from 3.5 the database may still list members that were removed long
/// ago. Stateless.
///
/// The Raft membership in the database is not used, because in a restored snapshot it is the
/// membership of the old cluster.
final class ListedMembers {

    private ListedMembers() {
    }

    /// Returns the members after the newest entry that the database has applied. The result is
    /// empty if etcd 3.4 wrote the log, because the list is then not reliable: when etcd 3.4
    /// restores a snapshot of a later version, the list of the old cluster remains.
    static Optional<Membership> at(DatabaseMark database, WalContents found, long index) {
        Membership listed = database.members();
        return idsAt(found, index).map(known -> Membership.of(
                listed.members().stream().filter(member -> known.contains(member.id())).toList(),
                listed.removed(), listed.version()));
    }

    /// Returns the ids of the members in the newest snapshot record, and of those added later;
    /// empty for records of etcd 3.4, which contain no ids.
    private static Optional<Set<Long>> idsAt(WalContents found, long index) {
        WalSnapshot base =
                EtcdMemberReader.snapshot(found, index).orElse(WalSnapshot.NONE);
        if (base.index() > 0 && base.confState().isEmpty()) {
            return Optional.empty();
        }
        Set<Long> ids = ids(base.confState());
        for (EncodedEntry entry : found.entries()) {
            if (entry.type() == EntryKind.CONF_CHANGE.ordinal() && entry.index() > base.index()
                    && entry.index() <= index) {
                apply(ConfChanges.decode(EntryKind.CONF_CHANGE, entry.content())
                        .change().steps().getFirst(), ids);
            }
        }
        return Optional.of(ids);
    }

    private static Set<Long> ids(ByteString confState) {
        ConfState state = ConfStates.decode(confState);
        Set<Long> ids = new HashSet<>();
        for (long id : state.voters().union(state.learners()).toArray()) {
            ids.add(id);
        }
        return ids;
    }

    private static void apply(ConfChange.Step step, Set<Long> ids) {
        switch (step.kind()) {
            case ADD_VOTER, ADD_LEARNER -> ids.add(step.nodeId());
            case REMOVE -> ids.remove(step.nodeId());
            case UPDATE -> { }
        }
    }
}
