package kv.member.cluster;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.nio.file.Path;
import java.util.List;
import kv.raft.model.ConfChange;
import kv.raft.model.ConfState;
import kv.raft.model.EntryKind;
import kv.raft.model.NodeIds;
import kv.store.file.DiskFiles;
import kv.store.file.StoreRefusal;
import kv.store.schema.MemberRow;
import kv.store.wal.EncodedEntry;
import kv.store.wal.Wal;
import kv.store.wal.WalDirectory;
import kv.store.wal.WalSnapshot;
import kv.store.wal.WalState;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The log has a snapshot at entry 10 with the voters 1 and 2 and the learners 3 and 4. Entry 11
/// promotes 3, entry 12 adds the voter 5, and entry 13 removes 2.
class StoredVotersCheckTest {

    @TempDir
    Path temp;

    private WalDirectory log;

    private static ConfState members(NodeIds voters, long... learners) {
        return new ConfState(voters, NodeIds.of(learners), NodeIds.of(), NodeIds.of(), false);
    }

    private static EncodedEntry voter(long index, long id, byte[] context) {
        return EncodedEntry.of(index, 2, EntryKind.CONF_CHANGE.ordinal(), ConfChanges.encode(
                0, new ConfChange.Step(ConfChange.Kind.ADD_VOTER, id), context));
    }

    @BeforeEach
    void writeLog() {
        log = WalDirectory.of(DiskFiles.INSTANCE, temp.resolve("wal"));
        Wal wal = Wal.create(log, ByteString.copyFromUtf8("m"));
        wal.beginAnew(new WalSnapshot(10, 2, ConfStates.encode(members(NodeIds.of(1, 2), 3, 4))));
        wal.append(List.of(voter(11, 3, MemberRow.promotion(3)), voter(12, 5,
                new MemberRow(5, List.of("http://h:5"), false, "", List.of()).encode()),
                EncodedEntry.of(13, 2, EntryKind.CONF_CHANGE.ordinal(), ConfChanges.encode(
                        0, new ConfChange.Step(ConfChange.Kind.REMOVE, 2), new byte[0]))),
                new WalState(2, 0, 13));
        wal.sync();
        wal.close();
    }

    private String refusal(ConfState stored) {
        return assertThrows(StoreRefusal.class, () -> StoredVotersCheck.check(log, stored, 12))
                .getMessage();
    }

    @Test
    void acceptsWhatFollowsFromTheAppliedEntries() {
        assertDoesNotThrow(() -> {
            StoredVotersCheck.check(log, members(NodeIds.of(1, 2), 3, 4), 10);
            StoredVotersCheck.check(log, members(NodeIds.of(1, 2, 3, 5), 4), 12);
            StoredVotersCheck.check(log, members(NodeIds.of(1, 2, 3), 4), 12);
        });
    }

    @Test
    void refusesAVoterThatIsStoredAsALearner() {
        assertTrue(refusal(members(NodeIds.of(1, 3, 5), 2, 4)).contains("member 2 as a learner"));
        assertTrue(refusal(members(NodeIds.of(1, 2, 5), 3, 4)).contains("member 3 as a learner"));
    }

    /// The member table of etcd 3.4 is missing a member of a restored cluster until that member has
    /// started.
    @Test
    void refusesAConfigurationThatLacksAVoter() {
        assertTrue(refusal(members(NodeIds.of(1, 3, 5), 4)).contains("lacks the voter 2"));
    }

    @Test
    void acceptsThatAVoterIsMissingAfterItsRemoval() {
        ConfState without = members(NodeIds.of(1, 3, 5), 4);
        assertDoesNotThrow(() -> StoredVotersCheck.check(log, without, 13));
    }

    @Test
    void refusesALearnerOrAStrangerThatIsStoredAsAVoter() {
        assertTrue(refusal(members(NodeIds.of(1, 2, 3, 4, 5))).contains("member 4 as a voter"));
        assertTrue(refusal(members(NodeIds.of(1, 2, 3, 9), 4)).contains("member 9 as a voter"));
    }
}
