package kv.store.restore;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.store.index.Hit;
import kv.store.index.IndexRoot;
import kv.store.index.KeyIndex;
import kv.store.lease.LeaseTable;
import kv.store.lease.Lessor;
import kv.store.memory.MemoryPlan;
import kv.store.range.InconsistentStore;
import kv.store.schema.BigEndian;
import kv.store.schema.KeyValueCodec;
import kv.store.schema.LeaseRow;
import kv.store.schema.RevisionKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Restores so many rows that several threads read them.
@Tag("slow")
class RestoredKeysTest {

    private static final int ROWS = 150_000;
    private static final int KEYS = 20_011;
    private static final MemoryPlan PLAN = new MemoryPlan(2L << 30, 1L << 30, 1);
    private static final int THREADS = 3;
    private static final long LEASE = 77;
    private static final long MISSING_LEASE = 78;

    private final KeyTable table = new KeyTable();
    /// Gets the same versions one by one.
    private final KeyIndex expected = new KeyIndex();

    /// @param rowsPerRevision above [#KEYS], a key changes several times in one revision
    /// @param gap the revisions that are skipped after every ten thousand rows
    @ParameterizedTest
    @CsvSource({"1, 0", "7, 1000000000000", "100000, 0"})
    void equalThoseThatWereAddedOneByOne(int rowsPerRevision, long gap) {
        long newest = fill(rowsPerRevision, gap);
        RestoredKeys keys = new RestoredKeys(table, -1, PLAN);
        IndexRoot restored = keys.read(THREADS).publish();
        assertEquals(newest, keys.newest());
        assertEquals(expected.publish().liveKeys(), restored.liveKeys());
        byte[] middle = key(KEYS / 2);
        assertEquals(expected.publish().count(middle, null, newest),
                restored.count(middle, null, newest));
        table.rows.forEach((row, value) -> {
            byte[] key = KeyValueCodec.key(value);
            long main = RevisionKey.main(row);
            assertEquals(expected.current().newest(key, main), restored.newest(key, main));
        });
    }

    @Test
    void areAttachedToTheLeasesOfTheirNewestVersions() {
        fill(1, 0);
        LeaseTable leases = new LeaseTable();
        leases.restore(new LeaseRow(LEASE, 100, 0));
        Lessor lessor =
                new Lessor(1, leases,
                        new RestoredKeys(table, -1, PLAN).read(THREADS), 1 << 20);
        byte[][] leased = IntStream.range(0, KEYS).mapToObj(row -> expected.find(key(row)))
                .filter(hit -> hit != null && hit.lease() == LEASE)
                .map(Hit::key).sorted(Arrays::compareUnsigned).toArray(byte[][]::new);
        assertTrue(leased.length > KEYS / 5);
        assertArrayEquals(leased, lessor.keys(LEASE).toArray());
        assertEquals(List.of(), lessor.keys(MISSING_LEASE));

        Hit orphan = IntStream.range(0, KEYS).mapToObj(row -> expected.find(key(row)))
                .filter(hit -> hit != null && hit.lease() == MISSING_LEASE).findAny().orElseThrow();
        lessor.grant(MISSING_LEASE, 100);
        assertEquals(0, lessor.leaseOf(orphan));
        lessor.move(orphan.key(), MISSING_LEASE, MISSING_LEASE);
        assertArrayEquals(new byte[][] {orphan.key()}, lessor.keys(MISSING_LEASE).toArray());
    }

    @ParameterizedTest
    @ValueSource(longs = {0, ROWS / 2, ROWS - 1, -1})
    void aDamagedRowEndsAllScans(long main) {
        fill(1, 0);
        table.rows.put(BigEndian.of(main), new byte[0]);
        assertThrows(InconsistentStore.class,
                () -> new RestoredKeys(table, -1, PLAN).read(THREADS));
        assertEquals(table.begun.get(), table.ended.get());
    }

    /// A compaction that is resumed must find the deletion at its revision, or it removes it.
    @Test
    void includeATombstoneWhosePutIsCompacted() {
        table.rows.put(RevisionKey.of(3, 0, true),
                KeyValueCodec.encode(key(0), KeyValueCodec.Stamp.TOMBSTONE, ByteString.EMPTY));
        IndexRoot restored = new RestoredKeys(table, -1, PLAN).read(THREADS).publish();
        assertTrue(restored.newest(key(0), 3).tombstone());
        assertNull(new RestoredKeys(table, 3, PLAN).read(THREADS).publish()
                .newest(key(0), 3));
        assertEquals(0, restored.liveKeys());
    }

    @Test
    void canBeReadInOneScan() {
        fill(1, 1_000_000);
        KeyIndex restored = new RestoredKeys(table, -1, PLAN).readInOneScan();
        assertEquals(expected.current().liveKeys(), restored.current().liveKeys());
        assertEquals(1, table.begun.get());
    }

    /// Writes puts and deletions, and returns the last revision.
    private long fill(int rowsPerRevision, long gap) {
        long main = 0;
        for (int row = 0; row < ROWS; row++) {
            main = 2 + row / rowsPerRevision + row / 10_000 * gap;
            int sub = row % rowsPerRevision;
            boolean tombstone = row >= KEYS && row % 5 == 0;
            KeyValueCodec.Stamp stamp = tombstone ? KeyValueCodec.Stamp.TOMBSTONE
                    : new KeyValueCodec.Stamp(2, main, 1 + row / KEYS,
                            List.of(0L, LEASE, MISSING_LEASE).get(row % 3));
            byte[] value = KeyValueCodec.encode(key(row), stamp, ByteString.EMPTY);
            table.rows.put(RevisionKey.of(main, sub, tombstone), value);
            expected.add(new Hit(key(row), main, sub, stamp.version(), stamp.createRevision(),
                    stamp.lease(), tombstone ? 0 : value.length,
                    tombstone ? 0 : Hit.checksum(value, 0, value.length)));
        }
        return main;
    }

    private static byte[] key(int row) {
        long number = row * 31L % KEYS;
        return (number % 7 + "/folder/" + number).getBytes(StandardCharsets.UTF_8);
    }

    /// Table `key`, which counts its scans.
    private static final class KeyTable implements StorageReads {

        private final TreeMap<byte[], byte[]> rows = new TreeMap<>(Arrays::compareUnsigned);
        private final AtomicInteger begun = new AtomicInteger();
        private final AtomicInteger ended = new AtomicInteger();

        @Override
        public byte[] get(Table table, byte[] key) {
            return rows.get(key);
        }

        @Override
        public void scan(Table table, byte[] from, byte[] to, RowVisitor visitor) {
            begun.incrementAndGet();
            try {
                var range = to == null ? rows.tailMap(from) : rows.subMap(from, to);
                for (Map.Entry<byte[], byte[]> row : range.entrySet()) {
                    if (!visitor.row(row.getKey(), row.getValue())) {
                        return;
                    }
                }
            } finally {
                ended.incrementAndGet();
            }
        }
    }
}
