package kv.store.mvcc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.spi.storage.Slice;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.Table;
import kv.store.engine.RowScrubber;
import kv.store.range.InconsistentStore;
import kv.store.range.Interval;
import kv.store.range.RangeChunks;
import kv.store.range.ReadBudget;
import kv.store.rows.EngineBatch;
import kv.store.schema.KeyValueCodec;
import kv.store.schema.RevisionKey;
import kv.store.watch.event.EventFilter;
import kv.store.watch.event.HistoryScan;
import kv.store.watch.event.KeySet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Work that needs many rows must not ask the engine for one after the other, because each call
/// may wait for the disk.
class BatchedReadsTest {

    private static final int KEYS = 600;
    private static final RangeRequest ALL = RangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8("k")).setRangeEnd(ByteString.copyFromUtf8("l")).build();

    private final LiveStore written = new LiveStore();
    private MvccStore store;
    private int lookups;

    /// Writes each key twice, and opens the store again with an empty cache.
    @BeforeEach
    void openColdStore() {
        for (int i = 0; i < 2 * KEYS; i++) {
            PutRequest put = PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8("k" + i * 7 % KEYS))
                    .setValue(ByteString.copyFromUtf8(i + "v".repeat(2000))).build();
            written.apply(txn -> txn.put(put));
        }
        written.settle();
        var counting = (StorageEngine) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {StorageEngine.class}, (proxy, method, arguments) -> {
                    if (method.getName().matches("get|getAll") && arguments[0] == Table.KEY) {
                        lookups++;
                    }
                    return method.invoke(written.store().committer().engine(), arguments);
                });
        store = MvccStore.open(counting, MvccOptions.defaults(), Headers.REVISION_ONLY);
        lookups = 0;
    }

    @ParameterizedTest
    @EnumSource(names = {"KEY", "MOD"})
    void aListTakesWhatTheCacheLacksInBatches(RangeRequest.SortTarget order) {
        store.view().range(RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("k3")).build());
        List<Slice> rows = store.view().range(ALL.toBuilder().setSortTarget(order).build()).kvs();
        assertTrue(lookups < 10, lookups + " lookups");
        assertEquals(IntStream.range(KEYS, 2 * KEYS).mapToObj(i -> "k" + i * 7 % KEYS)
                .sorted(order == RangeRequest.SortTarget.KEY ? String::compareTo : (a, b) -> 0)
                .toList(), rows.stream().map(BatchedReadsTest::keyOf).toList());
    }

    private static String keyOf(Slice row) {
        return new String(KeyValueCodec.key(row.toBytes()), StandardCharsets.UTF_8);
    }

    @Test
    void soDoesAStreamedList() {
        RangeChunks chunks = store.view().rangeStream(ALL, 1 << 20);
        int rows = 0;
        while (!chunks.done()) {
            rows += chunks.next(Long.MAX_VALUE, ReadBudget.UNLIMITED).kvs().size();
        }
        assertEquals(KEYS, rows);
        assertTrue(lookups < 20, lookups + " lookups");
    }

    @Test
    void aWatcherThatCatchesUpTakesPreviousValuesInBatches() {
        KeySet all = KeySet.of(List.of(Interval.of(ALL.getKey(), ALL.getRangeEnd())));
        var found = assertInstanceOf(HistoryScan.Found.class, new HistoryScan(store.view().reads(),
                new EventFilter(all, all, true, true), KEYS + 2, 1L << 30).run(Long.MAX_VALUE));
        assertEquals(KEYS, found.batch().size());
        assertTrue(lookups > 1 && lookups < 10, lookups + " lookups");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 100, 2 * KEYS})
    void theVerificationLooksUpOnlyTheRowsThatItCannotRemember(int rememberedRows) {
        verify(rememberedRows);
        assertEquals(2 * KEYS - rememberedRows, lookups);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, KEYS, 2 * KEYS + 1})
    void theVerificationFindsARowThatIsMissingAmongRememberedOnes(int revision) {
        StorageEngine engine = written.store().committer().engine();
        engine.commit(EngineBatch.deleting(
                List.of(RevisionKey.of(revision, 0)), null, engine.lastCommit()));
        String message = assertThrows(InconsistentStore.class, () -> verify(2 * KEYS)).getMessage();
        assertTrue(message.contains(" " + revision + ".0 is missing"), message);
    }

    private void verify(long rememberedRows) {
        var check = new RowScrubber(store.view().revision(), rememberedRows * Long.BYTES);
        for (int steps = 0; store.view().verify(check, 100_000); steps++) {
            assertTrue(steps < 1000);
        }
    }
}
