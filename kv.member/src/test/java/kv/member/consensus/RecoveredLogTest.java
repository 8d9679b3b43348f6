package kv.member.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import kv.api.pb.etcdserverpb.Metadata;
import kv.api.spi.storage.Slice;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.Table;
import kv.api.spi.storage.WriteBatch;
import kv.member.cluster.ClusterBootstrap;
import kv.member.cluster.ConfChanges;
import kv.member.cluster.ConfStates;
import kv.member.storage.UnsyncedFiles;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.raft.model.ConfChange;
import kv.raft.model.ConfState;
import kv.raft.model.EntryKind;
import kv.raft.model.HardState;
import kv.raft.model.LogStorage;
import kv.store.file.DiskFiles;
import kv.store.file.StoreRefusal;
import kv.store.schema.ConfStateRow;
import kv.store.schema.MemberRow;
import kv.store.schema.MetaRows;
import kv.store.wal.EncodedEntry;
import kv.store.wal.Wal;
import kv.store.wal.WalContents;
import kv.store.wal.WalDirectory;
import kv.store.wal.WalPosition;
import kv.store.wal.WalSnapshot;
import kv.store.wal.WalState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A member starts with the log, the position and the members that its files have.
class RecoveredLogTest {

    private static final ConfState ALONE = ConfState.ofVoters(1);

    @TempDir
    private Path temp;
    private final StorageEngine engine = new HeapEngine(HeapState.EMPTY);

    @Test
    void aNewClusterBeginsWithItsMembersAsCommittedEntries() {
        RecoveredLog log = open(1, 2, 3);

        assertEquals(List.of(1L, 7L), List.of(log.memberId(), log.clusterId()));
        LogTail tail = log.tail(1 << 20);
        assertEquals(new HardState(1, 0, 3), tail.initialState().hardState());
        assertEquals(List.of(1L, 3L), List.of(tail.firstIndex(), tail.lastIndex()));
    }

    @Test
    void aMemberThatJoinsBeginsWithAnEmptyLog() {
        RecoveredLog log = open(
                new ClusterBootstrap(member(1), List.of(member(1), member(2)), 7, true), 1 << 20);

        assertEquals(0, log.tail(1 << 20).lastIndex());
        assertFalse(log.soleVoter());
    }

    /// A new log would forget the votes and acknowledgements of the lost one.
    @Test
    void anEngineWithDataIsRefusedWithoutItsLog() {
        storeInEngine(1, 1, ALONE);

        assertThrows(StoreRefusal.class, () -> RecoveredLog.compare(directory(), engine));
        assertThrows(StoreRefusal.class, () -> open(1));
        assertFalse(directory().holdsLog());
    }

    @Test
    void aComparisonRefusesOnlyAnEngineThatIsAheadOfTheLog() {
        RecoveredLog.compare(directory(), engine);
        open(1);
        storeInEngine(1, 1, ALONE);
        RecoveredLog.compare(directory(), engine);
        open(1);

        storeInEngine(2, 1, ALONE);

        assertThrows(StoreRefusal.class, () -> RecoveredLog.compare(directory(), engine));
    }

    @Test
    void theLogHasTheTermsOfEntriesThatAreAppliedOrDoNotFitIntoMemory() {
        open(1);
        append(7, write(2, 1), write(3, 2), write(4, 2), write(5, 2), write(6, 3), write(7, 3),
                write(8, 4));
        storeInEngine(4, 2, ALONE);

        LogTail tail = open(founding(1), 1).tail(1 << 20);

        assertEquals(List.of(0L, 1L, 1L, 2L, 2L, 2L, 3L, 3L, 4L),
                LongStream.rangeClosed(0, 8).map(tail::term).boxed().toList());
        assertInstanceOf(LogStorage.NotLoaded.class, tail.entries(5, 6, 1));
        assertInstanceOf(LogStorage.Loaded.class, tail.entries(8, 9, 1));
    }

    @Test
    void aChangeOfMembersAmongTheEntriesLeftOnDiskKeepsThoseAfterIt() {
        open(1);
        append(4, change(2, ConfChange.Kind.ADD_LEARNER, 2), write(3, 1), write(4, 1));

        assertEquals(4, open(founding(1), 1).tail(1 << 20).lastIndex());
    }

    @Test
    void aMemberIsNoSoleVoterOnceItsLogAddsAnother() {
        assertTrue(open(1).soleVoter());
        append(1, write(2, 1), change(3, ConfChange.Kind.ADD_LEARNER, 2));
        assertTrue(open(1).soleVoter());

        append(1, change(4, ConfChange.Kind.ADD_VOTER, 2));

        assertFalse(open(1).soleVoter());
    }

    @Test
    void onlyTheMembersOwnUnappliedPromotionGrantsItAVote() {
        open(1);
        storeInEngine(1, 1, ALONE);
        append(1, change(2, ConfChange.Kind.ADD_LEARNER, 1),
                change(3, ConfChange.Kind.ADD_VOTER, 2));
        assertFalse(open(1).grantsVote());

        append(1, change(4, ConfChange.Kind.ADD_VOTER, 1));

        assertTrue(open(1).grantsVote());
    }

    @Test
    void aMemberEndsAloneIfItsLogRemovesAllOtherVoters() {
        open(1);
        storeInEngine(1, 1, ALONE);
        append(1, change(2, ConfChange.Kind.ADD_LEARNER, 2));
        assertTrue(open(1).endsAlone());

        append(1, change(3, ConfChange.Kind.ADD_VOTER, 2), change(4, ConfChange.Kind.UPDATE, 2));
        assertFalse(open(1).endsAlone());

        append(1, change(5, ConfChange.Kind.REMOVE, 2));
        assertTrue(open(1).endsAlone());
    }

    @Test
    void onlyDataFromBeforeAnyElectionLooksRestored() {
        assertFalse(open(1).looksRestored());

        storeInEngine(1, 1, ALONE);
        assertTrue(open(1).looksRestored());

        append(1, write(2, 4));
        assertFalse(open(1).looksRestored());
    }

    /// Index 2 has the first entry of the sole voter's first leader.
    @ParameterizedTest
    @CsvSource({"1, 2, true, true", "1, 3, true, false", "2, 2, false, false"})
    void dataWithAPendingBumpLooksRestoredUntilAnElection(
            long index, long currentTerm, boolean awaitsBump, boolean looksRestored) {
        Wal.createAfter(directory(), Metadata.newBuilder().setNodeID(1).build().toByteString(),
                new WalSnapshot(index, 2, ByteString.EMPTY), new WalState(currentTerm, 0, index));
        storeInEngine(index, 2, ALONE);

        RecoveredLog log = open(1);
        assertEquals(awaitsBump, log.awaitsBump());
        assertEquals(looksRestored, log.looksRestored());
    }

    @Test
    void aForcedClusterRemovesTheMembersOfEngineAndLogAndCommitsAllEntries() {
        open(1);
        append(1, write(2, 1), change(3, ConfChange.Kind.ADD_LEARNER, 4));
        storeInEngine(1, 1, withLearner(3, 1, 2));

        assertEquals(List.of("REMOVE 2", "REMOVE 3", "REMOVE 4"), forceAfter(3));
    }

    @Test
    void aForcedClusterContinuesAfterEntriesThatAreAppliedOrLeftOnDisk() {
        open(1, 2);
        append(4, write(3, 1), write(4, 1));
        assertEquals(List.of("REMOVE 2"), forceAfter(4));

        storeInEngine(5, 4, ConfState.ofVoters(1, 3));
        assertEquals(List.of("REMOVE 3"), forceAfter(5));
    }

    @Test
    void aForcedClusterPromotesAMemberThatItsEngineKnowsAsALearner() {
        open(1);
        storeInEngine(1, 1, withLearner(1, 2));

        assertEquals(List.of("ADD_VOTER 1", "REMOVE 2"), forceAfter(1));
    }

    @Test
    void aForcedClusterAddsAMemberAgainWhoseRemovalIsCommitted() {
        open(1, 2);
        append(3, change(3, ConfChange.Kind.REMOVE, 1));

        assertEquals(List.of("ADD_VOTER 1", "REMOVE 2"), forceAfter(3));
    }

    @Test
    void anEngineThatHasAppliedNothingIsAtTheStartWhateverItsTerm() {
        storeInEngine(0, 5, ALONE);

        assertEquals(WalPosition.START, RecoveredLog.appliedTo(engine));
    }

    /// Forces a new cluster, and returns the changes that a restart finds after an index.
    private List<String> forceAfter(long index) {
        RecoveredLog forced =
                RecoveredLog.open(directory(), engine, founding(1), 1)
                        .forced(founding(1), last -> Optional.empty());
        forced.wal().close();
        WalContents found = open(1).found();
        assertEquals(found.last().index(), found.state().commit());
        assertEquals(found.state(), forced.found().state());
        return found.entries().stream().filter(entry -> entry.index() > index)
                .map(entry -> ConfChanges.decode(EntryKind.CONF_CHANGE, entry.content())
                        .change().steps().getFirst())
                .map(step -> step.kind() + " " + step.nodeId()).toList();
    }

    private static ConfState withLearner(long learner, long... voters) {
        return ConfStates.of(new ConfStateRow(LongStream.of(voters).boxed().toList(), List.of(),
                List.of(learner), List.of(), false));
    }

    private static MemberRow member(long id) {
        return new MemberRow(id, List.of("http://h:" + id), false, "m" + id, List.of());
    }

    private static ClusterBootstrap founding(long... ids) {
        return new ClusterBootstrap(member(1),
                LongStream.of(ids).mapToObj(RecoveredLogTest::member).toList(), 7, false);
    }

    private static EncodedEntry write(long index, long term) {
        return EncodedEntry.of(index, term, EntryKind.NORMAL.ordinal(), new byte[] {-1});
    }

    private static EncodedEntry change(long index, ConfChange.Kind kind, long id) {
        return EncodedEntry.of(index, 1, EntryKind.CONF_CHANGE.ordinal(),
                ConfChanges.encode(0, new ConfChange.Step(kind, id), member(id).encode()));
    }

    private WalDirectory directory() {
        return new WalDirectory(
                new UnsyncedFiles(DiskFiles.INSTANCE), temp.resolve("wal"), 1 << 16);
    }

    private RecoveredLog open(long... founders) {
        return open(founding(founders), 1 << 20);
    }

    private RecoveredLog open(ClusterBootstrap bootstrap, long maxBytes) {
        RecoveredLog log = RecoveredLog.open(directory(), engine, bootstrap, maxBytes);
        log.wal().close();
        return log;
    }

    private void append(long commit, EncodedEntry... entries) {
        try (Wal wal = Wal.open(directory(), WalPosition.START, 0).wal()) {
            wal.append(List.of(entries), null);
            wal.sync();
            wal.append(List.of(), new WalState(4, 0, commit));
            wal.sync();
        }
    }

    private void storeInEngine(long index, long term, ConfState members) {
        engine.commit(new Applied(engine.lastCommit().sequence() + 1, index, term, members));
    }

    private record Applied(long sequence, long consistentIndex, long term, ConfState members)
            implements WriteBatch {

        @Override
        public long sizeBytes() {
            return 0;
        }

        @Override
        public void forEach(Visitor visitor) {
            visitor.put(Table.META, Slice.of(MetaRows.key(MetaRows.TERM)),
                    Slice.of(MetaRows.number(term)));
            visitor.put(Table.META, Slice.of(MetaRows.key(MetaRows.CONF_STATE)),
                    Slice.of(ConfStates.row(members).encode()));
        }
    }
}
