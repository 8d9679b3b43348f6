package kv.member.offline;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import kv.api.spi.storage.Slice;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.StorageSnapshot;
import kv.api.spi.storage.Table;
import kv.api.spi.storage.WriteBatch;
import kv.plugin.storage.heap.HeapEngine;
import kv.plugin.storage.heap.HeapState;
import org.junit.jupiter.api.Test;

/// Compares an overlay with an engine that gets the same commits.
class OverlayEngineTest {

    private final Random random = new Random(1);

    /// @param kind 0 deletes a range, 1 and 2 delete a row, others put one
    private record Change(long sequence, int kind, byte[] key, byte[] other) implements WriteBatch {

        @Override
        public long consistentIndex() {
            return sequence;
        }

        @Override
        public long sizeBytes() {
            return 2;
        }

        @Override
        public void forEach(Visitor visitor) {
            switch (kind) {
                case 0 -> visitor.deleteRange(Table.LEASE, Slice.of(key), Slice.of(other));
                case 1, 2 -> visitor.delete(Table.LEASE, Slice.of(key));
                default -> visitor.put(Table.LEASE, Slice.of(key), Slice.of(other));
            }
        }
    }

    private Change change(long sequence) {
        int key = 120 + random.nextInt(16);
        return new Change(sequence, random.nextInt(8), new byte[] {(byte) key},
                new byte[] {(byte) (key + 1 + random.nextInt(4))});
    }

    private static List<String> rows(StorageReads rows, byte[] from, byte[] to, int limit) {
        List<String> found = new ArrayList<>();
        rows.scan(Table.LEASE, from, to,
                (key, value) -> found.add(key[0] + "=" + value[0]) && found.size() < limit);
        return found;
    }

    @Test
    void readsLikeAnEngineAndLeavesTheBaseAlone() {
        for (int round = 0; round < 100; round++) {
            StorageEngine base = new HeapEngine(HeapState.EMPTY);
            StorageEngine model = new HeapEngine(HeapState.EMPTY);
            for (int i = 1; i <= 20; i++) {
                Change change = change(i);
                base.commit(change);
                model.commit(change);
            }
            List<String> before = rows(base, new byte[0], null, 99);
            OverlayEngine overlay = new OverlayEngine(base);
            StorageSnapshot snapshot = overlay.snapshot();
            for (int i = 21; i <= 40; i++) {
                Change change = change(i);
                overlay.commit(change);
                model.commit(change);
                compare(model, overlay, change(0));
            }
            assertEquals(model.lastCommit(), overlay.lastCommit());
            assertEquals(before, rows(snapshot, new byte[0], null, 99));
        }
    }

    private void compare(StorageEngine model, OverlayEngine overlay, Change read) {
        byte[] to = random.nextBoolean() ? null : read.other();
        int limit = 1 + random.nextInt(12);
        assertEquals(rows(model, read.key(), to, limit), rows(overlay, read.key(), to, limit));
        assertArrayEquals(model.get(Table.LEASE, read.key()), overlay.get(Table.LEASE, read.key()));
    }
}
