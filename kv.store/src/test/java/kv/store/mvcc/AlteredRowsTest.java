package kv.store.mvcc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.spi.storage.Slice;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.Table;
import kv.api.spi.storage.WriteBatch;
import kv.store.engine.CompactionDigest;
import kv.store.engine.RowScrubber;
import kv.store.range.InconsistentStore;
import kv.store.rows.EngineBatch;
import kv.store.schema.KeyValueCodec;
import kv.store.schema.RevisionKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests rows that were altered although the engine's checksums are valid. The verification finds
/// them by comparing with the existing key index, and the digest differs once the index is rebuilt
/// from them.
class AlteredRowsTest {

    private record Rows(long sequence, long consistentIndex, long sizeBytes,
            Map<byte[], byte[]> rows) implements WriteBatch {

        @Override
        public void forEach(Visitor visitor) {
            rows.forEach((key, value) -> visitor.put(Table.KEY, Slice.of(key), Slice.of(value)));
        }
    }

    private static Function<WriteTxn, Object> put(String key) {
        return txn -> txn.put(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFromUtf8("good")).build());
    }

    private static Function<WriteTxn, Object> deletePrefix(String prefix) {
        return txn -> txn.deleteRange(DeleteRangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(prefix))
                .setRangeEnd(ByteString.copyFromUtf8(prefix + "~")).build());
    }

    /// Creates a store that has the revisions 2 to 9, and is compacted at 5.
    private static LiveStore compactedStore() {
        var live = new LiveStore();
        List.of(put("a"), put("b"), put("c"), deletePrefix("b"), deletePrefix("c"), put("d"),
                put("d"), put("e")).forEach(live::apply);
        live.apply(txn -> txn.compact(5));
        live.settle();
        live.store().publish();
        return live;
    }

    private static Map<byte[], byte[]> rows(StorageEngine engine) {
        Map<byte[], byte[]> rows = new TreeMap<>(Arrays::compareUnsigned);
        engine.scan(Table.KEY, new byte[0], null, (key, value) -> rows.put(key, value) == null);
        return rows;
    }

    /// Replaces or removes one row. It rewrites all rows, because an engine takes them only in
    /// ascending order.
    private static void alter(StorageEngine engine, byte[] row, byte[] value) {
        Map<byte[], byte[]> rows = rows(engine);
        engine.commit(EngineBatch.deleting(List.copyOf(rows.keySet()), null, engine.lastCommit()));
        rows.compute(row, (bytes, unused) -> value);
        engine.commit(new Rows(engine.lastCommit().sequence() + 1,
                engine.lastCommit().consistentIndex(), 0, rows));
    }

    private static void verify(LiveStore live) {
        var check = new RowScrubber(live.view().revision(), 0);
        for (int steps = 0; live.view().verify(check, 1); steps++) {
            assertTrue(steps < 100);
        }
    }

    private static CompactionDigest digest(LiveStore live) {
        live.apply(txn -> txn.compact(6));
        live.settle();
        return live.store().committer().hashes().digest(6).orElseThrow();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            2, 0, false, a, has changed
            7, 0, false, d, has changed
            2, 0, false,  , is missing
            7, 0, false,  , is missing
            6, 0, true,   , is missing
            3, 0, false, x, is not in the key index
            3, 0, true,  a, is not in the key index
            8, 1, false, a, is not in the key index
            """)
    void anAlteredRowIsFound(long main, long sub, boolean tombstone, String key, String problem) {
        LiveStore live = compactedStore();
        verify(live);
        alter(live.store().committer().engine(), RevisionKey.of(main, sub, tombstone),
                key == null ? null : KeyValueCodec.encode(
                        ByteString.copyFromUtf8(key).toByteArray(),
                        new KeyValueCodec.Stamp(main, main, 1, 0),
                        ByteString.copyFromUtf8("gold")));

        InconsistentStore found = assertThrows(InconsistentStore.class, () -> verify(live));
        assertTrue(found.getMessage().contains(main + "." + sub + " " + problem), found::toString);
        assertTrue(found.damage());
        live.crash();
        assertNotEquals(digest(compactedStore()), digest(live));
    }

    @Test
    void aRebuiltIndexOfIntactRowsHasTheSameDigest() {
        LiveStore live = compactedStore();
        live.crash();
        assertEquals(digest(compactedStore()), digest(live));
    }

    @Test
    void passesEndWithoutAFindingBesideCompactionsCrashesAndRevisionsInParts() {
        var random = new Random(1);
        var live = new LiveStore(MvccOptions.defaults().withValueCacheBytes(1 << 16)
                .withBatches(1, 1000, 3).withBatchBytes(100));
        var check = new RowScrubber(0, 0);
        int passes = 0;
        for (int step = 0; step < 20_000; step++) {
            live.store().hashCompactionsWhile(random::nextBoolean);
            applyRandomAction(live, random);
            if (!live.view().verify(check, 1 << random.nextInt(17))) {
                check = new RowScrubber(live.view().revision(), 0);
                passes++;
            }
        }
        assertTrue(passes > 100, "passes: " + passes);
        live.apply(put("last"));
        live.apply(txn -> txn.compact(txn.revision()));
        live.settle();
        assertEquals(live.view().keyCount(), rows(live.store().committer().engine()).size());
    }

    private static void applyRandomAction(LiveStore live, Random random) {
        int choice = random.nextInt(500);
        long revision = live.view().revision() - random.nextInt(5);
        if (choice < 4) {
            live.crash();
        } else if (choice < 12 && revision > Math.max(0, live.view().compactRevision())) {
            live.apply(txn -> txn.compact(revision));
        } else if (choice < 30) {
            live.apply(deletePrefix("k" + random.nextInt(4)));
        } else if (choice < 150) {
            live.apply(put("k" + random.nextInt(50)));
        } else if (choice < 250) {
            live.store().compactSlice();
        } else {
            live.engineTurn();
        }
    }
}
