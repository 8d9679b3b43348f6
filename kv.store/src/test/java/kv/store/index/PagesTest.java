package kv.store.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import kv.store.schema.BigEndian;
import org.junit.jupiter.api.Test;

/// Uses small pages, so that some ten thousand keys fill many of them.
class PagesTest {

    private static final int PAGE_BYTES = 128 << 10;
    private static final int KEYS = 60_000;

    private final KeyIndex index = new KeyIndex(new Pages(PAGE_BYTES));
    private long revision;

    @Test
    void holdNearlyAllLeavesWithFewGaps() {
        for (int round = 0; round < 3; round++) {
            IntStream.range(0, KEYS).forEach(key -> change(key, 1));
            assertPacked();
        }
    }

    @Test
    void areReleasedWithTheirKeys() {
        IntStream.range(0, KEYS).forEach(key -> change(key, 1));
        long before = assertPacked();
        IntStream.range(KEYS / 10, KEYS).forEach(key -> change(key, 0));
        compact();
        assertTrue(assertPacked() < before / 2);
    }

    @Test
    void stayReadableAfterTheirLeavesHaveMoved() {
        IntStream.range(0, KEYS).forEach(key -> change(key, 1));
        IndexRoot old = index.publish();
        IntStream.range(0, 2 * KEYS).forEach(key -> change(key, 1));
        IndexRoot current = index.publish();
        for (int key = 0; key < KEYS; key++) {
            assertEquals(key + 1, old.find(key(key), KEYS).main());
            assertEquals(KEYS + key + 1, current.find(key(key), revision).main());
        }
    }

    /// Returns the size of the arrays that the tree keeps in memory.
    private long assertPacked() {
        Set<byte[]> arrays = new HashSet<>();
        long all = 0;
        long outside = 0;
        Path path = new Path();
        path.descend(index.root(), new byte[0]);
        do {
            arrays.add(path.leaf.bytes);
            all += path.leaf.shape().sizeBytes();
            outside += path.leaf.bytes.length == PAGE_BYTES ? 0 : path.leaf.bytes.length;
        } while (path.next());
        long held = arrays.stream().mapToLong(array -> array.length).sum();
        assertTrue(outside <= PAGE_BYTES / 2, outside + " bytes are in no page");
        assertTrue(held <= all * 4 / 3 + 3 * PAGE_BYTES, held + " bytes hold " + all);
        return held;
    }

    private void compact() {
        for (byte[] next = new byte[0]; next != null;) {
            next = index.compact(next, revision + 1);
        }
    }

    private void change(int key, long version) {
        revision++;
        index.add(new Hit(key(key), revision, 0, version, version * revision, 0));
    }

    private static byte[] key(int number) {
        return BigEndian.of(new SplittableRandom(number).nextLong());
    }
}
