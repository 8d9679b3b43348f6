package kv.store.mvcc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageReads.RowVisitor;
import kv.api.spi.storage.Table;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import kv.store.engine.CompactionDigest;
import kv.store.engine.KvHash;
import kv.store.file.CheckedFile;
import kv.store.file.DiskFiles;
import kv.store.memory.MemberMemory;
import kv.store.memory.MemoryPlan;
import kv.store.restore.SavedIndex;
import kv.store.schema.KeyValueCodec;
import kv.store.schema.RevisionKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A compaction finds its rows and its digest in the key index.
class CompactedRowsTest {

    /// Options with a memory plan so small that only a few thousand rows can be sorted at once.
    private static final MvccOptions OPTIONS = MvccOptions
            .defaults(new MemberMemory(new MemoryPlan(1L << 30, 4 << 20, 1)))
            .withValueCacheBytes(1 << 16).withBatches(Long.MAX_VALUE, 10_000, 7);

    private final LiveStore live = new LiveStore(OPTIONS);
    /// The reference store, which gets the same changes but never restarts.
    private final LiveStore neverRestarted = new LiveStore(OPTIONS);
    private final LiveStore uncompacted = new LiveStore(OPTIONS);

    @TempDir
    private Path directory;

    private record Row(ByteString key, long main, long sub, boolean tombstone) {
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void leavesTheSameRowsAndDigestWhereverItIsInterrupted(int seed) {
        Random random = new Random(seed);
        int digests = 0;
        for (int round = 0; round < 150; round++) {
            for (int i = 0; i < 12; i++) {
                change(random.nextLong());
            }
            long revision = live.view().revision() - random.nextInt(3);
            compact(revision);
            change(random.nextLong());
            interrupt(random);
            if (random.nextBoolean()) {
                assertCompacted(revision);
                if (digest(live, revision).isPresent()) {
                    assertEquals(digest(neverRestarted, revision), digest(live, revision));
                    digests++;
                }
            }
        }
        assertTrue(digests > 10);
    }

    /// Applies one random revision to all stores, which may put and delete the same key several
    /// times.
    private void change(long seed) {
        applyToAll(txn -> {
            Random random = new Random(seed);
            int first = random.nextInt(200);
            put(txn, first);
            for (int left = random.nextInt(6); left > 0; left--) {
                if (random.nextBoolean()) {
                    put(txn, first + random.nextInt(2));
                } else {
                    delete(txn, first, first + 1 + random.nextInt(2));
                }
            }
            return null;
        });
    }

    private void interrupt(Random random) {
        for (int left = random.nextInt(12); left > 0; left--) {
            live.store().compactSlice();
            live.engineTurn();
        }
        switch (random.nextInt(6)) {
            case 0 -> live.crash();
            case 1, 2 -> live.restart(directory);
            default -> live.store().hashCompactionsWhile(random::nextBoolean);
        }
    }

    /// As etcd's tests do, asks for the hash at a deletion, compacts there, and asks again.
    @Test
    void keepsARequestedHashIfTheCompactionWouldHaveComputedTheSame() {
        live.store().hashCompactionsWhile(() -> false);
        neverRestarted.store().hashCompactionsWhile(() -> true);
        List<Boolean> kept = new ArrayList<>();
        for (int deletedKeys : List.of(2, 1, 2)) {
            applyToAll(txn -> put(txn, 0));
            applyToAll(txn -> put(txn, 1));
            applyToAll(txn -> delete(txn, 0, deletedKeys));
            long revision = live.view().revision();
            final KvHash before = hashKv(live, revision);

            compact(revision);
            assertCompacted(revision);

            kept.add(before.equals(hashKv(live, revision)));
            assertEquals(before.equals(hashKv(neverRestarted, revision)), kept.getLast());
        }
        assertEquals(List.of(true, true, false), kept);
    }

    private static KvHash hashKv(LiveStore of, long revision) {
        try (StateSnapshot snapshot = of.snapshot()) {
            return snapshot.hashKv(revision);
        }
    }

    @Test
    void deletesLongHistoriesAndMoreRowsThanItCanSort() {
        for (int i = 0; i < 30_000; i++) {
            int number = i % 3 == 0 ? 0 : i * 7 % 30_000;
            applyToAll(txn -> put(txn, number));
        }
        applyToAll(txn -> delete(txn, 1, 20_000));
        applyToAll(txn -> put(txn, 1));
        for (long revision : List.of(9_000L, 9_100L, 30_002L, 30_003L)) {
            compact(revision);
            assertCompacted(revision);
        }
    }

    @Test
    void readsNoRowAlsoWhenItIsResumed() {
        AtomicInteger reads = new AtomicInteger();
        HeapEngine engine = new HeapEngine(halfCompacted());
        MvccStore store = MvccStore.open(counting(engine, reads), OPTIONS, Headers.REVISION_ONLY);
        reads.set(0);
        store.finishCompactions();
        assertEquals(0, reads.get());
        assertEquals(10, rows(engine.state()).size());
    }

    @Test
    void doesNotResumeWithAnIndexThatLacksItsRows() throws IOException {
        HeapEngine behind = new HeapEngine(halfCompacted());
        live.settle();
        CheckedFile file = new CheckedFile(DiskFiles.INSTANCE, directory.resolve("index"));
        assertTrue(live.store().checkpoint(engine -> "m").orElseThrow().write(file, () -> false));
        assertEquals("it is newer than the stored data", assertThrows(IOException.class,
                () -> SavedIndex.read(file, behind, "m", OPTIONS.memory().plan())).getMessage());
    }

    private HeapState halfCompacted() {
        for (int i = 0; i < 100; i++) {
            int number = i % 10;
            applyToAll(txn -> put(txn, number));
        }
        live.settle();
        compact(101);
        while (rows(live.engineState()).size() > 50) {
            live.store().compactSlice();
            live.engineTurn();
        }
        return live.engineState();
    }

    private static StorageEngine counting(StorageEngine engine, AtomicInteger reads) {
        return (StorageEngine) Proxy.newProxyInstance(StorageEngine.class.getClassLoader(),
                new Class<?>[] {StorageEngine.class}, (proxy, method, arguments) -> {
                    if (arguments != null && arguments[0] == Table.KEY) {
                        reads.incrementAndGet();
                    }
                    return method.invoke(engine, arguments);
                });
    }

    private void assertCompacted(long revision) {
        List.of(live, neverRestarted, uncompacted).forEach(LiveStore::settle);
        List<Row> all = rows(uncompacted.engineState());
        Map<ByteString, Row> newest = new HashMap<>();
        all.stream().filter(row -> row.main <= revision).forEach(row -> newest.put(row.key, row));
        all.removeIf(row -> row.main <= revision && !(newest.get(row.key).tombstone
                ? row.tombstone && row.main == revision : row.equals(newest.get(row.key))));
        assertEquals(all, rows(live.engineState()));
        assertEquals(all, rows(neverRestarted.engineState()));
    }

    private static List<Row> rows(HeapState state) {
        List<Row> rows = new ArrayList<>();
        RowVisitor add = (key, value) -> rows.add(
                new Row(ByteString.copyFrom(KeyValueCodec.key(value)), RevisionKey.main(key),
                        RevisionKey.sub(key), RevisionKey.tombstone(key)));
        new HeapEngine(state).scan(Table.KEY, new byte[0], null, add);
        return rows;
    }

    private static Optional<CompactionDigest> digest(LiveStore of, long revision) {
        return of.store().committer().hashes().digest(revision);
    }

    private void compact(long revision) {
        live.apply(txn -> txn.compact(revision));
        neverRestarted.apply(txn -> txn.compact(revision));
    }

    private void applyToAll(Function<WriteTxn, Object> entry) {
        List.of(live, neverRestarted, uncompacted).forEach(store -> store.apply(entry));
    }

    private static Object put(WriteTxn txn, int number) {
        return txn.put(PutRequest.newBuilder().setKey(key(number)).build());
    }

    private static Object delete(WriteTxn txn, int from, int to) {
        return txn.deleteRange(
                DeleteRangeRequest.newBuilder().setKey(key(from)).setRangeEnd(key(to)).build());
    }

    private static ByteString key(int number) {
        return ByteString.copyFromUtf8(Integer.toString(100_000 + number));
    }
}
