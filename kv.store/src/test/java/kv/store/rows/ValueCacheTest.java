package kv.store.rows;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import kv.api.spi.storage.Slice;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ValueCacheTest {

    private static final byte[] KILOBYTE = new byte[1000];

    private static byte[] value(long main, long sub) {
        byte[] value = new byte[(int) (main * 7 + sub) % 300];
        new Random(main + sub * 31).nextBytes(value);
        return value;
    }

    @Test
    void returnsCachedValues() {
        ValueCache cache = new ValueCache(1 << 20);
        for (long main = 1; main < 1000; main++) {
            cache.put(main, main % 3, value(main, main % 3), 0, value(main, main % 3).length);
        }
        for (long main = 1; main < 1000; main++) {
            assertArrayEquals(value(main, main % 3), cache.get(main, main % 3));
            assertNull(cache.get(main, 3));
        }
    }

    /// Old rows are evicted, and the remaining ones stay correct.
    @Test
    void evictsRowsAndReturnsOnlyCorrectOnes() {
        ValueCache cache = new ValueCache(1 << 17);
        Random random = new Random(5);
        int found = 0;
        for (long main = 1; main < 50_000; main++) {
            byte[] value = value(main, 0);
            cache.put(main, 0, value, 0, value.length);
            if (random.nextInt(10) == 0) {
                cache.remove(main - random.nextInt(200), 0);
            }
            long asked = Math.max(1, main - random.nextInt(400));
            byte[] cached = cache.get(asked, 0);
            if (cached != null) {
                assertArrayEquals(value(asked, 0), cached);
                found++;
            }
        }
        assertTrue(found > 10_000, "found " + found);
    }

    @Test
    void takesItsMemoryAsItFills() {
        ValueCache cache = new ValueCache(1 << 20);
        assertEquals(0, cache.heldBytes());
        for (long main = 1; main <= 3_000; main++) {
            cache.put(main, 0, value(main, 0), 0, value(main, 0).length);
            assertTrue(main > 100 || cache.heldBytes() <= 1 << 16);
        }
        assertEquals(1 << 20, cache.heldBytes());
        assertArrayEquals(value(1, 0), cache.get(1, 0));
    }

    @Test
    void keepsRowsThatAreReadTwiceDespiteWrites() {
        ValueCache cache = new ValueCache(80 << 20);
        int rounds = 0;
        while (readAll(cache, 30_000) > 0) {
            assertTrue(++rounds < 8, "the rows are still read from the engine");
            for (long main = 0; main < 20_000; main++) {
                cache.put(rounds * 100_000 + main, 0, KILOBYTE, 0, KILOBYTE.length);
            }
        }
    }

    @Test
    void growsNeitherForSingleReadsNorForRepeatedOnesThatDoNotFit() {
        ValueCache cache = new ValueCache(48 << 20);
        for (int round = 0; round < 3; round++) {
            readAll(cache, 40_000);
        }
        assertTrue(cache.heldBytes() < 17 << 20, "holds " + cache.heldBytes());
    }

    @Test
    void reusesTheMemoryOfRemovedRowsBeforeItGrows() {
        ValueCache cache = new ValueCache(16 << 20);
        for (long main = 1; main < 100_000; main++) {
            cache.put(main, 0, KILOBYTE, 0, KILOBYTE.length);
            cache.remove(main - 160, 0);
            assertTrue(cache.contains(Math.max(1, main - 159), 0));
        }
        assertEquals(1 << 20, cache.heldBytes());
    }

    /// Sizes vary so much that rings grow by several steps at once, and after they have wrapped.
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    void returnsOnlyCorrectRowsWhileItGrows(long seed) {
        Random random = new Random(seed);
        ValueCache cache = new ValueCache((16 << 20) + random.nextInt(8 << 20));
        Map<Long, byte[]> live = new HashMap<>();
        int found = 0;
        for (int step = 1; step < 60_000; step++) {
            long main = 1 + random.nextInt(step / 4 + 1);
            byte[] cached = cache.get(main, 0);
            if (cached != null) {
                assertArrayEquals(live.get(main), cached);
                found++;
            }
            if (random.nextInt(3) == 0) {
                cache.remove(main, 0);
                live.remove(main);
            } else if (cached == null) {
                byte[] row = live.computeIfAbsent(main, absent -> randomRow(random));
                cache.putRead(main, 0, Slice.of(row), random.nextBoolean() ? 0 : Long.MAX_VALUE);
            }
        }
        assertTrue(found > 10_000, "found " + found);
    }

    private static byte[] randomRow(Random random) {
        byte[] row = new byte[random.nextInt(random.nextInt(500) == 0 ? 100_000 : 600)];
        random.nextBytes(row);
        return row;
    }

    /// Reads rows of a kilobyte as a list does, and returns how many were not cached.
    private static int readAll(ValueCache cache, int count) {
        int misses = 0;
        for (long main = 1; main <= count; main++) {
            if (cache.get(main, 0) == null) {
                cache.putRead(main, 0, Slice.of(KILOBYTE), 0);
                misses++;
            }
        }
        return misses;
    }

    @Test
    void ignoresTooLargeValues() {
        ValueCache cache = new ValueCache(1 << 16);
        cache.put(2, 0, new byte[4000], 0, 4000);
        assertNull(cache.get(2, 0));
    }
}
