package kv.store.mvcc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.store.file.CheckedFile;
import kv.store.file.DiskFiles;
import kv.store.index.Hit;
import kv.store.index.IndexCursor;
import kv.store.index.IndexRoot;
import kv.store.memory.MemoryPlan;
import kv.store.restore.Restored;
import kv.store.restore.SavedIndex;
import kv.store.rows.PendingBatches.SealLimits;
import kv.store.rows.UnfinishedRevision;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A saved index with the later rows gives the same state as all rows, or is refused.
class IndexCheckpointTest {

    private static final MemoryPlan PLAN = MemoryPlan.ofProcess();
    private static final int STEPS = 5_000;
    private static final int LEASES = 4;
    /// Makes the keys so long that they need several leaves of the index.
    private static final String PADDING = "-".repeat(700);

    private final LiveStore live = smallBatchStore();
    private CheckedFile file;
    private Random random;
    private int usedIndexCount;
    private int unfinishedStateCount;

    static List<Long> seeds() {
        Long given = Long.getLong("kvd.seed");
        return given == null ? List.of(1L, 2L, 3L, 4L) : List.of(given);
    }

    /// A store that commits most entries with several changes in parts.
    private static LiveStore smallBatchStore() {
        return new LiveStore(new MvccOptions(2, 1 << 16, 4_000,
                new SealLimits(TimeUnit.SECONDS.toNanos(1), 40, 2_000), 7, 1 << 16));
    }

    @BeforeEach
    void name(@TempDir Path directory) {
        file = new CheckedFile(DiskFiles.INSTANCE, directory.resolve("index"));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void givesTheSameStateAsAllRows(long seed) throws IOException {
        random = new Random(seed);
        HeapState older = live.engineState();
        for (int step = 0; step < STEPS; step++) {
            switch (random.nextInt(200)) {
                case 0, 1 -> save();
                case 2, 3, 4 -> compare(live.engineState());
                case 5 -> compare(older);
                case 6 -> older = live.engineState();
                case 7 -> live.crash(compare(live.engineState()));
                case 8 -> deleteInParts();
                default -> change();
            }
        }
        assertTrue(usedIndexCount > 20 && unfinishedStateCount > 0,
                usedIndexCount + " used, " + unfinishedStateCount + " unfinished");
    }

    /// Saves the index of a state while the store moves on, with further changes after each saved
    /// leaf.
    private void save() throws IOException {
        IndexCheckpoint state = live.store().checkpoint(engine -> "m").orElseThrow();
        while (!state.isCommitted()) {
            change();
        }
        state.write(file, () -> {
            for (int left = random.nextInt(20); left > 0; left--) {
                change();
            }
            return false;
        });
    }

    private void change() {
        ByteString key = key(random.nextInt(200));
        long lease = random.nextInt(3) == 0 ? 1 + random.nextInt(LEASES) : 0;
        switch (random.nextInt(40)) {
            case 0, 1, 2, 3 -> apply(txn -> txn.deleteRange(
                    DeleteRangeRequest.newBuilder().setKey(key).build()));
            case 4 -> apply(txn -> lease == 0 ? txn.leaseGrant(1 + txn.index() % LEASES, 60)
                    : txn.leaseRevoke(lease));
            case 5 -> compactSometimes();
            case 6, 7, 8 -> live.store().seal();
            case 9, 10, 11, 12 -> live.store().compactSlice();
            case 13, 14, 15, 16, 17, 18, 19, 20, 21, 22 -> live.engineTurn();
            default -> {
                PutRequest put = PutRequest.newBuilder().setKey(key).setLease(lease)
                        .setValue(ByteString.copyFromUtf8("v".repeat(random.nextInt(200)))).build();
                apply(txn -> txn.put(put));
            }
        }
    }

    private void compactSometimes() {
        long revision = live.view().revision() - random.nextInt(100);
        if (random.nextInt(5) == 0) {
            apply(txn -> txn.compact(revision));
        }
        if (random.nextInt(3) == 0) {
            live.settle();
        }
    }

    /// Compares the states that a crash would leave within a large entry.
    private void deleteInParts() {
        List<HeapState> states = new ArrayList<>();
        live.store().awaitEngineBy(until -> {
            while (!until.getAsBoolean()) {
                live.engineTurn();
                states.add(live.engineState());
            }
        });
        int first = random.nextInt(180);
        apply(txn -> txn.deleteRange(DeleteRangeRequest.newBuilder()
                .setKey(key(first)).setRangeEnd(key(first + 20)).build()));
        states.stream().filter(state -> UnfinishedRevision.isIn(new HeapEngine(state)))
                .findFirst().flatMap(this::compare).ifPresent(index -> unfinishedStateCount++);
    }

    private void apply(Function<WriteTxn, Object> entry) {
        try {
            live.apply(entry);
        } catch (KvException refused) {
            assertTrue(refused.code().isPresent());
        }
    }

    private static ByteString key(int number) {
        return ByteString.copyFromUtf8(1_000 + number + PADDING);
    }

    /// Checks that restoring with and without the saved index gives the same state. Returns the
    /// saved index, or empty if it is refused.
    private Optional<SavedIndex> compare(HeapState stored) {
        HeapEngine engine = new HeapEngine(stored);
        SavedIndex saved;
        try {
            saved = SavedIndex.read(file, engine, "m", PLAN);
        } catch (IOException refused) {
            assertFalse(refused.getMessage().contains("other data"), "it is the same history");
            return Optional.empty();
        }
        usedIndexCount++;
        assertEquals(describe(Restored.from(engine, Optional.empty(), 2, PLAN)),
                describe(Restored.from(engine, Optional.of(saved), 2, PLAN)));
        return Optional.of(saved);
    }

    /// All versions that can be read, and the keys of the leases.
    private static List<Object> describe(Restored state) {
        IndexRoot tree = state.index().current();
        List<Object> all = new ArrayList<>(List.of(state.revision(), tree.liveKeys()));
        for (IndexCursor cursor = tree.cursor(new byte[0], null); cursor.next();) {
            long at = state.revision();
            for (Hit hit = cursor.newest(at); hit != null && at >= state.compactRevision()
                    && !(hit.tombstone() && hit.main() <= state.compactRevision());
                    hit = cursor.newest(at)) {
                // A rebuilt index forgets the revoked leases of old versions.
                all.add(List.of(name(hit.key()), hit.main(), hit.sub(), hit.version(), hit.create(),
                        hit.rowBytes(), hit.checksum(), at == state.revision() ? hit.lease() : 0));
                at = hit.main() - 1;
            }
        }
        for (long lease = 1; lease <= LEASES; lease++) {
            all.add(state.lessor().keys(lease).stream().map(IndexCheckpointTest::name).toList());
        }
        return all;
    }

    private static String name(byte[] key) {
        return ByteString.copyFrom(key, 0, 4).toStringUtf8();
    }

    @Test
    void readsOnlyTheLaterRows() throws IOException {
        fill(live, 0, 100, "a");
        assertTrue(saveNow(false));
        fill(live, 100, 107, "a");
        SavedIndex saved = read(live.engineState(), "m");
        assertEquals(7, saved.later().rows());
        assertEquals(107, saved.index().current().liveKeys());
    }

    @Test
    void isRefusedByAnotherOwnerOrHistory() throws IOException {
        fill(live, 0, 50, "a");
        final HeapState behind = live.engineState();
        fill(live, 50, 100, "a");
        saveNow(false);
        assertRefused("another member", live.engineState(), "n");
        assertRefused("newer", behind, "m");
        // The same keys and sizes, and even the same last rows.
        LiveStore restored = smallBatchStore();
        fill(restored, 0, 50, "a");
        fill(restored, 50, 80, "b");
        fill(restored, 80, 120, "a");
        assertRefused("other data", restored.engineState(), "m");
    }

    @Test
    void isRefusedOnceACompactionMayHaveDeletedALaterTombstone() throws IOException {
        fill(live, 0, 10, "a");
        saveNow(false);
        live.apply(txn -> txn.compact(txn.revision()));
        live.apply(txn -> txn.deleteRange(DeleteRangeRequest.newBuilder().setKey(key(3)).build()));
        fill(live, 10, 11, "a");
        assertEquals(10, read(live.engineState(), "m").index().current().liveKeys());
        live.apply(txn -> txn.compact(txn.revision()));
        live.settle();
        assertRefused("compaction", live.engineState(), "m");
    }

    @Test
    void leavesNoFileAndNoPinIfItIsCanceled() throws IOException {
        fill(live, 0, 10, "a");
        assertFalse(saveNow(true));
        assertFalse(Files.exists(file.path()));
        assertEquals(0, live.store().openReads());
    }

    private boolean saveNow(boolean canceled) throws IOException {
        return live.store().checkpoint(engine -> "m").orElseThrow().write(file, () -> canceled);
    }

    private static void fill(LiveStore store, int from, int to, String value) {
        for (int number = from; number < to; number++) {
            PutRequest put = PutRequest.newBuilder().setKey(key(number))
                    .setValue(ByteString.copyFromUtf8(value)).build();
            store.apply(txn -> txn.put(put));
        }
        store.settle();
    }

    private SavedIndex read(HeapState stored, String owner) throws IOException {
        return SavedIndex.read(file, new HeapEngine(stored), owner, PLAN);
    }

    private void assertRefused(String reason, HeapState stored, String owner) {
        String message = assertThrows(IOException.class, () -> read(stored, owner)).getMessage();
        assertTrue(message.contains(reason), message);
    }
}
