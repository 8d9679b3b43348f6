package kv.member.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.protobuf.ByteString;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.Metadata;
import kv.member.cluster.ClusterBootstrap;
import kv.member.cluster.ConfChanges;
import kv.member.cluster.LearnerLimit;
import kv.member.cluster.Membership;
import kv.member.cluster.MembershipChanges;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.raft.model.ConfChange;
import kv.raft.model.EntryKind;
import kv.store.file.DiskFiles;
import kv.store.schema.MemberRow;
import kv.store.wal.EncodedEntry;
import kv.store.wal.Wal;
import kv.store.wal.WalDirectory;
import kv.store.wal.WalState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Forces a new cluster from a log that ends with removals which are not known to be committed.
class ForcedClusterTest {

    private static final List<MemberRow> MEMBERS = List.of(member(1), member(2), member(3));
    private static final ClusterBootstrap THREE =
            new ClusterBootstrap(MEMBERS.getFirst(), MEMBERS, 7, false);

    @TempDir
    private Path temp;

    private static MemberRow member(long id) {
        return new MemberRow(id, List.of("http://h:" + id), false, "m" + id, List.of());
    }

    private RecoveredLog open() {
        return RecoveredLog.open(
                WalDirectory.of(DiskFiles.INSTANCE, temp.resolve("wal")),
                new HeapEngine(HeapState.EMPTY), THREE);
    }

    private void propose(long... removed) {
        RecoveredLog log = open();
        List<EncodedEntry> removals = new ArrayList<>();
        for (long id : removed) {
            removals.add(EncodedEntry.of(log.wal().lastIndex() + removals.size() + 1, 1,
                    EntryKind.CONF_CHANGE.ordinal(), ConfChanges.encode(
                            0, new ConfChange.Step(ConfChange.Kind.REMOVE, id), new byte[0])));
        }
        log.wal().append(removals, null);
        log.wal().sync();
        log.wal().close();
    }

    /// Returns the members that are removed in the log of the forced cluster.
    private List<Long> removedAfterForce() {
        open().forced(THREE, index -> Optional.empty()).wal().close();
        RecoveredLog log = open();
        log.wal().close();
        assertEquals(log.wal().lastIndex(), log.found().state().commit());
        return log.found().entries().stream().skip(MEMBERS.size())
                .map(entry -> ConfChanges.decode(EntryKind.CONF_CHANGE, entry.content())
                        .change().steps().getFirst())
                .filter(step -> step.kind() == ConfChange.Kind.REMOVE)
                .map(ConfChange.Step::nodeId).toList();
    }

    /// The others did not confirm their removal, or this member crashed when it was forced before.
    @Test
    void needsNoVotesForTheRemovalOfTheOthers() {
        propose(2, 3);
        assertEquals(List.of(2L, 3L), removedAfterForce());
    }

    @Test
    void appendsALeadersFirstCommandBeforeTheRemovals() {
        var command = InternalRaftRequest.newBuilder().setID(7).build();
        RecoveredLog forced = open().forced(THREE, last -> Optional.of(command));
        forced.wal().close();

        List<EncodedEntry> added = forced.found().entries().subList(3, 6);
        assertEquals(List.of(4L, 5L, 6L), added.stream().map(EncodedEntry::index).toList());
        assertEquals(command.toByteString(), ByteString.copyFrom(added.getFirst().content()));
    }

    @Test
    void promotesALearnerBeforeItRemovesTheVoter() {
        WalDirectory directory = WalDirectory.of(DiskFiles.INSTANCE, temp.resolve("wal"));
        Wal wal = Wal.create(directory, Metadata.newBuilder().setNodeID(1).build().toByteString());
        wal.append(List.of(addition(1, ConfChange.Kind.ADD_VOTER, member(2)),
                addition(2, ConfChange.Kind.ADD_LEARNER, member(1).withLearner(true))),
                new WalState(1, 0, 2));
        wal.sync();
        wal.close();

        RecoveredLog forced = open().forced(THREE, index -> Optional.empty());
        forced.wal().close();
        Membership members = Membership.EMPTY;
        for (EncodedEntry entry : forced.found().entries()) {
            members = MembershipChanges.apply(members, ConfChanges.decode(
                    EntryKind.CONF_CHANGE, entry.content()), new LearnerLimit(1));
            assertFalse(members.voters().isEmpty());
        }
        assertEquals(List.of(member(1)), members.members());
    }

    private static EncodedEntry addition(long index, ConfChange.Kind kind, MemberRow member) {
        return EncodedEntry.of(index, 1, EntryKind.CONF_CHANGE.ordinal(),
                ConfChanges.encode(0, new ConfChange.Step(kind, member.id()), member.encode()));
    }

    @Test
    void dropsTheProposalToRemoveTheLastMember() {
        propose(1);
        assertEquals(List.of(2L, 3L), removedAfterForce());
    }
}
