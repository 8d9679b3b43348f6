package kv.member.offline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kv.api.pb.etcdserverpb.CompactionRequest;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.pb.etcdserverpb.Metadata;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.spi.storage.EmptyEngine;
import kv.member.cluster.ConfChanges;
import kv.member.storage.UnsyncedFiles;
import kv.raft.model.EntryKind;
import kv.store.file.DiskFiles;
import kv.store.memory.MemberMemory;
import kv.store.memory.MemoryPlan;
import kv.store.mvcc.MvccOptions;
import kv.store.mvcc.StateSnapshot;
import kv.store.schema.MemberRow;
import kv.store.wal.EncodedEntry;
import kv.store.wal.Wal;
import kv.store.wal.WalDirectory;
import kv.store.wal.WalPosition;
import kv.store.wal.WalState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Replays logs of member 1, whose commit index is behind as after a crash.
class StoppedMemberStateTest {

    @TempDir
    Path temp;

    private final List<EncodedEntry> entries = new ArrayList<>();

    private void addVoter(long id) {
        entries.add(EncodedEntry.of(entries.size() + 1, 1, EntryKind.CONF_CHANGE.ordinal(),
                ConfChanges.founding(
                        new MemberRow(id, List.of("http://h:" + id), false, "", List.of()))));
    }

    private void put(int count) {
        for (int i = 0; i < count; i++) {
            add(PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("key-" + (entries.size() + 1))));
        }
    }

    private void add(PutRequest.Builder put) {
        entries.add(EncodedEntry.of(entries.size() + 1, 1, 0,
                InternalRaftRequest.newBuilder().setPut(put).build().toByteArray()));
    }

    private WalDirectory log(long commit) {
        WalDirectory log = new WalDirectory(
                new UnsyncedFiles(DiskFiles.INSTANCE), temp.resolve("wal" + commit), 1 << 20);
        Wal.create(log, Metadata.newBuilder().setNodeID(1).build().toByteString(), entries,
                new WalState(1, 0, commit)).close();
        return log;
    }

    private static long revision(StoppedMemberState state) {
        return StateSnapshot.hashKv(state.rows(), 0).revision();
    }

    @Test
    void everyEntryOfASoleVoterCounts() {
        addVoter(1);
        put(3000);
        StoppedMemberState state = StoppedMemberState.read(new EmptyEngine(), log(1), false);
        assertEquals(new WalPosition(3001, 1), state.appliedPosition());
        assertEquals(3001, revision(state));
        assertEquals(List.of(), state.undecidedEntries());
        assertEquals(Optional.empty(), state.describeLostEntries());
    }

    @Test
    void appliesEntriesWhoseChangesFillSeveralBatches() {
        addVoter(1);
        PutRequest.Builder put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k"));
        add(put.clone().setValue(ByteString.copyFrom(new byte[500_000])));
        for (int i = 0; i < 50; i++) {
            add(put.setIgnoreValue(true));
        }
        StoppedMemberState state = StoppedMemberState.read(new EmptyEngine(), log(52), false);
        assertEquals(new WalPosition(52, 1), state.appliedPosition());
    }

    @Test
    void dataAboveItsShareDoesNotWaitForCompactionsThatAreNotRun() {
        addVoter(1);
        put(2000);
        for (int revision = 2; revision <= 3; revision++) {
            entries.add(EncodedEntry.of(entries.size() + 1, 1, 0, InternalRaftRequest.newBuilder()
                    .setCompaction(CompactionRequest.newBuilder().setRevision(revision))
                    .build().toByteArray()));
        }
        put(2000);
        OverlayEngine rows = new OverlayEngine(new EmptyEngine());
        LogReplay replay = new LogReplay(rows, MvccOptions.defaults(
                new MemberMemory(new MemoryPlan(1 << 28, 1 << 16, 1))).withBatchBytes(1 << 20));
        assertTimeoutPreemptively(Duration.ofSeconds(20), () -> replay.apply(entries));
        assertEquals(entries.size(), rows.lastCommit().consistentIndex());
    }

    @Test
    void withOtherVotersOnlyCommittedEntriesCountUnlessAllAreWanted() {
        addVoter(1);
        addVoter(2);
        put(5);
        WalDirectory log = log(4);
        StoppedMemberState committed = StoppedMemberState.read(new EmptyEngine(), log, false);
        assertEquals(3, revision(committed));
        assertEquals(entries.subList(4, 7), committed.undecidedEntries());

        StoppedMemberState all = StoppedMemberState.read(committed.rows(), log, true);
        assertEquals(6, revision(all));
        assertEquals(List.of(), all.undecidedEntries());
        assertEquals(3, revision(committed));
    }

    @Test
    void theOutcomeIsUnknownAfterASecondVoterIsAdded() {
        addVoter(1);
        put(2);
        addVoter(2);
        put(2);
        StoppedMemberState state = StoppedMemberState.read(new EmptyEngine(), log(1), false);
        assertEquals(4, state.appliedPosition().index());
        assertEquals(entries.subList(4, 6), state.undecidedEntries());
    }

    @Test
    void namesTheEntriesThatDamageCosts() throws IOException {
        addVoter(1);
        put(8);
        WalDirectory log = log(9);
        Path file = log.segmentFiles().getFirst();
        Files.writeString(file, Files.readString(file, StandardCharsets.ISO_8859_1)
                .replace("key-5", "KEY-5"), StandardCharsets.ISO_8859_1);
        // No commit index is readable before the damage, so nothing says who votes.
        assertEquals(4,
                StoppedMemberState.read(new EmptyEngine(), log, false).undecidedEntries().size());
        StoppedMemberState state = StoppedMemberState.read(new EmptyEngine(), log, true);
        assertEquals(4, revision(state));
        assertEquals(Optional.of("entries 5 to 9 are missing"), state.describeLostEntries());
    }
}
