package kv.member.offline.takeover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import kv.member.cluster.ConfChanges;
import kv.member.cluster.ConfStates;
import kv.member.cluster.Membership;
import kv.member.cluster.peer.WireSnapshots;
import kv.raft.model.ConfChange;
import kv.raft.model.ConfState;
import kv.raft.model.EntryKind;
import kv.raft.model.NodeIds;
import kv.raft.model.SnapshotMeta;
import kv.store.file.DiskFiles;
import kv.store.file.StoreRefusal;
import kv.store.schema.MemberRow;
import kv.store.schema.V2Document;
import kv.store.wal.EncodedEntry;
import kv.store.wal.Wal;
import kv.store.wal.WalContents;
import kv.store.wal.WalDirectory;
import kv.store.wal.WalSnapshot;
import kv.store.wal.WalState;
import kv.transport.peer.PeerVersion;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// etcd's log has a snapshot at entry 10 with the voters 1 and 2 and the learner 3. Entry 11 adds
/// the learner 4. etcd's own list has 2 as a learner, 3 as a voter, and 9 of a former cluster.
class TakenMembersTest {

    private static final ConfState CONFIGURATION =
            new ConfState(NodeIds.of(1, 2), NodeIds.of(3), NodeIds.of(), NodeIds.of(), false);
    private static final Membership WRONG = Membership.of(
            List.of(member(1, false), member(2, true), member(3, false), member(9, false)),
            List.of(), "3.6.0");
    private static final Membership LISTED = WRONG.with(member(4, true));
    private static final List<MemberRow> RIGHT =
            List.of(member(1, false), member(2, false), member(3, true), member(4, true));

    @TempDir
    Path temp;

    private WalContents log;
    private ConfState stored = ConfState.EMPTY;

    private static MemberRow member(long id, boolean learner) {
        return new MemberRow(id, List.of("http://h:" + id), learner, "", List.of());
    }

    private DatabaseMark database(Membership listed) {
        return new DatabaseMark(temp, 11, new PeerVersion(3, 6), listed, stored);
    }

    @BeforeEach
    void writeLog() {
        WalDirectory directory = WalDirectory.of(DiskFiles.INSTANCE, temp.resolve("wal"));
        Wal wal = Wal.create(directory, ByteString.copyFromUtf8("m"));
        wal.beginAnew(new WalSnapshot(10, 2, ConfStates.encode(CONFIGURATION)));
        wal.append(List.of(EncodedEntry.of(11, 2, EntryKind.CONF_CHANGE.ordinal(),
                ConfChanges.encode(0, new ConfChange.Step(ConfChange.Kind.ADD_LEARNER, 4),
                        member(4, true).encode()))), new WalState(2, 0, 11));
        wal.sync();
        wal.close();
        log = Wal.inspect(directory, 0, entry -> true);
    }

    private void writeSnapshotFile() throws IOException {
        ByteString snapshot = WireSnapshots.of(new SnapshotMeta(10, 2, CONFIGURATION)).toBuilder()
                .setData(ByteString.copyFrom(V2Document.of(WRONG.members(), List.of(), "", 10)))
                .build().toByteString();
        var crc = new CRC32C();
        crc.update(snapshot.asReadOnlyByteBuffer());
        Files.write(temp.resolve("%016x-%016x.snap".formatted(2, 10)),
                kv.api.pb.snappb.snapshot.newBuilder().setCrc((int) crc.getValue())
                        .setData(snapshot).build().toByteArray());
    }

    private static EncodedEntry change(long index, ConfChange.Kind kind, long id, byte[] context) {
        return EncodedEntry.of(index, 2, EntryKind.CONF_CHANGE.ordinal(),
                ConfChanges.encode(0, new ConfChange.Step(kind, id), context));
    }

    private static EncodedEntry promotion(long index, long id) {
        return change(index, ConfChange.Kind.ADD_VOTER, id, MemberRow.promotion(id));
    }

    /// The voters after further entries.
    private List<Long> votersAfter(EncodedEntry... entries) throws IOException {
        writeSnapshotFile();
        var longer = new WalContents(log.metadata(), log.state(),
                Stream.concat(log.entries().stream(), Stream.of(entries)).toList(),
                log.leftOnDisk(), log.snapshots(), log.earlier(), log.last(), log.torn());
        var replayed = new ReplayedMembers(DiskFiles.INSTANCE, temp, temp, database(LISTED));
        return replayed.after(replayed.at(longer, 11), longer, 11).voters();
    }

    @Test
    void rolesComeFromTheConfigurationInASnapshotFile() throws IOException {
        writeSnapshotFile();
        assertEquals(RIGHT, new ReplayedMembers(DiskFiles.INSTANCE, temp, temp, database(LISTED))
                .at(log, 11).members());
    }

    @Test
    void refusesAPromotionThatEtcdMayHaveRefused() throws IOException {
        EncodedEntry update = change(12, ConfChange.Kind.UPDATE, 4, member(4, false).encode());
        assertThrows(StoreRefusal.class, () -> votersAfter(update, promotion(13, 4)));

        assertEquals(List.of(1L, 2L), votersAfter(promotion(12, 3)), "the snapshot file shows it");
        assertEquals(List.of(1L, 2L), votersAfter(update));
        assertEquals(List.of(1L, 2L, 4L), votersAfter(promotion(12, 4)));
        assertEquals(List.of(1L, 2L), votersAfter(update, promotion(13, 4),
                change(14, ConfChange.Kind.REMOVE, 4, new byte[0])));
        stored = ConfState.ofVoters(1, 2, 4);
        assertEquals(List.of(1L, 2L, 4L), votersAfter(update, promotion(13, 4)));
    }

    @Test
    void rolesOfListedMembersComeFromTheLog() {
        assertEquals(RIGHT, ListedMembers.at(database(LISTED), log, 11).orElseThrow().members());
    }

    @Test
    void aListThatLacksAVoterIsNotUsed() {
        assertTrue(ListedMembers.at(database(LISTED.without(1)), log, 11).isEmpty());
    }

    @Test
    void aDatabaseVersionAboveTheClusterVersionIsALeftover() {
        assertTrue(database(LISTED).listsMembers());
        assertFalse(database(LISTED.withVersion("3.5.0")).listsMembers());
    }
}
