package kv.store.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyIndexTest {

    private final KeyIndex index = new KeyIndex();

    private static byte[] key(String name) {
        return name.getBytes(StandardCharsets.UTF_8);
    }

    private void put(String name, long main) {
        Hit found = index.find(key(name));
        index.add(new Hit(key(name), main, 0, found == null ? 1 : found.version() + 1,
                found == null ? main : found.create(), 0));
    }

    private void delete(String name, long main) {
        index.add(new Hit(key(name), main, 0, 0, 0, 0));
    }

    @Nested
    class OneKey {

        OneKey() {
            put("a", 5);
            put("a", 6);
            delete("a", 7);
            put("a", 8);
        }

        private String versionsAfter(long compacted) {
            index.compact(new byte[0], compacted);
            StringBuilder versions = new StringBuilder();
            long before = 0;
            for (long revision = 1; revision < 12; revision++) {
                Hit newest = index.current().newest(key("a"), revision);
                if (newest != null && newest.main() != before) {
                    versions.append(newest.main()).append(' ');
                    before = newest.main();
                }
            }
            return versions.toString().strip();
        }

        @Test
        void doesNotExistFromItsTombstoneOn() {
            IndexRoot root = index.publish();
            assertNull(root.find(key("a"), 4));
            assertEquals(6, root.find(key("a"), 6).main());
            assertNull(root.find(key("a"), 7));
            assertTrue(root.newest(key("a"), 7).tombstone());
            assertEquals(8, root.find(key("a"), 9).main());
        }

        @Test
        void canBeCreatedAgainAfterItsTombstone() {
            Hit hit = index.publish().find(key("a"), 8);
            assertEquals(1, hit.version());
            assertEquals(8, hit.create());
        }

        @Test
        void keepsTheNewestPutAtACompaction() {
            assertEquals("6 7 8", versionsAfter(6));
        }

        @Test
        void losesATombstoneOfTheCompactRevisionItself() {
            assertEquals("8", versionsAfter(7));
        }

        @Test
        void isRemovedWithAnOlderTombstone() {
            delete("a", 9);
            assertEquals("", versionsAfter(10));
        }
    }

    @Test
    void showsAReaderItsOwnTree() {
        put("b", 2);
        IndexRoot before = index.publish();
        put("a", 3);
        delete("b", 3);
        IndexRoot after = index.publish();

        assertEquals(1, before.count(key("a"), null, 2));
        assertNull(before.find(key("a"), 2));
        assertEquals(1, after.count(key("a"), null, 3));
        assertEquals(0, after.count(key("b"), null, 3));
    }

    @Test
    void findsOldRevisionsOfAKeyWithALongHistory() {
        int versions = 100_000;
        put("a", 1);
        put("c", 1);
        for (int main = 2; main <= versions; main++) {
            put("b", main);
        }
        IndexRoot root = index.publish();
        for (int main = 2; main <= versions; main += 7) {
            Hit hit = root.find(key("b"), main);
            assertEquals(main, hit.main());
            assertEquals(main - 1, hit.version());
        }
        assertNull(root.find(key("b"), 1));
        assertNotNull(root.find(key("c"), 1));
        assertEquals(3, root.count(key("a"), null, versions));
    }

    /// The first leaf once had no room for a long key, and was replaced by an equal one forever.
    @ParameterizedTest
    @ValueSource(ints = {925, 926, 40_000, 1_500_000})
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void takesALongKeyWhileItIsEmpty(int size) {
        String name = "k".repeat(size);
        put(name, 2);
        delete(name, 3);
        index.compact(new byte[0], 4);
        put(name, 5);
        assertEquals(5, index.publish().find(key(name), 5).create());
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void makesRoomForKeysOfEverySizeInEveryOrder() {
        Random random = new Random(1);
        for (long main = 1; main < 6_000; main += 3) {
            Set<String> names = new LinkedHashSet<>();
            for (int left = 1 + random.nextInt(5); left > 0; left--) {
                names.add(random.nextInt(2) + "k".repeat(random.nextInt(1 << random.nextInt(18))));
            }
            for (String name : names) {
                put(name, main);
            }
            assertEquals(names.size(), index.publish().count(key("0"), key("2"), main));
            for (String name : names) {
                delete(name, main + 1);
            }
            // Sometimes stops early, so that puts meet leaves with only compacted keys.
            for (byte[] next = new byte[0]; next != null && random.nextInt(8) > 0;) {
                next = index.compact(next, main + 2);
            }
        }
    }

    @Test
    void doesNotRepeatALongPrefixForManyKeys() {
        String prefix = "k".repeat(50_000);
        IntStream.range(100, 500).forEach(number -> put(prefix + number, number));
        put("z", 500);
        Path path = new Path();
        path.descend(index.root(), key("z"));
        assertTrue(path.leaf.used() < 2 * prefix.length());
    }

    @Test
    void keepsAllFieldsOfAVersion() {
        Hit large = new Hit(key("a"), Long.MAX_VALUE, Integer.MAX_VALUE, 1L << 60, 3, -7);
        index.add(new Hit(key("a"), 2, 1, 1, 2, Long.MIN_VALUE));
        index.add(large);
        Hit first = index.current().find(key("a"), 2);
        assertEquals(Long.MIN_VALUE, first.lease());
        assertEquals(1, first.sub());
        byte[] same = large.key();
        assertEquals(large, index.current().find(same, Long.MAX_VALUE));
    }
}
