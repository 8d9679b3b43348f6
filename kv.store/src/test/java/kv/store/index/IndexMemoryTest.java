package kv.store.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests how much heap the key index takes, and that it reports that size correctly.
class IndexMemoryTest {

    private static final int PAGE_BYTES = 128 << 10;
    private static final int HISTORY = 40 * OldVersions.MAX_CHUNK_VERSIONS;
    private static final byte[] HOT = {'h'};

    private final KeyIndex index = new KeyIndex(new Pages(PAGE_BYTES));
    private final List<Hit> rows = new ArrayList<>();

    enum Keys {
        DENSE(100_000, number -> ("/registry/pods/" + (1_000_000 + number)).getBytes()),
        RANDOM(40_000, number -> key(0, 64, number)),
        KILOBYTE(4_000, number -> key(0, 1_000, number)),
        HUGE(30, number -> key(0, 200_000, number)),
        LONG_PREFIX(300, number -> key(200_000, 8, number));

        private final int count;
        private final IntFunction<byte[]> key;

        Keys(int count, IntFunction<byte[]> key) {
            this.count = count;
            this.key = key;
        }
    }

    @ParameterizedTest
    @EnumSource
    void isCountedWithRoomToDeleteAllKeys(Keys keys) {
        index.tighten(true);
        IntStream.range(0, keys.count).forEach(number -> change(keys.key.apply(number), 1));
        assertCounted(index);
        long needed = index.neededBytes();
        for (int number = 0; number < keys.count; number++) {
            change(keys.key.apply(number), 0);
            assertTrue(index.heapBytes() <= needed, index.heapBytes() + " exceeds " + needed);
        }
        assertCounted(index);
        compact(index, rows.size() + 1);
        assertTrue(index.neededBytes() < 2 * PAGE_BYTES, index.neededBytes() + " bytes remain");
    }

    @ParameterizedTest
    @EnumSource
    void isNoLargerAfterARestart(Keys keys) throws IOException {
        IntStream.range(0, keys.count).forEach(number -> change(keys.key.apply(number), 1));
        for (KeyIndex restarted : List.of(rebuilt(), savedAndLoaded())) {
            assertCounted(restarted);
            assertTrue(restarted.neededBytes() <= index.neededBytes() + PAGE_BYTES,
                    restarted.neededBytes() + " bytes instead of " + index.neededBytes());
            assertEquals(1, restarted.publish().find(keys.key.apply(0), keys.count).main());
        }
    }

    @Test
    void keepsALongHistoryInSmallArraysUntilItIsCompacted() throws IOException {
        IntStream.range(0, HISTORY).forEach(number -> change(HOT, number % 7 == 3 ? 0 : 1));
        for (KeyIndex each : List.of(rebuilt(), savedAndLoaded(), index)) {
            assertTrue(((Leaf) each.root()).used() < 2 * LeafPacker.MAX_BYTES);
            assertHistory(each, 1);
            assertNull(each.publish().newest(HOT, 0));
            long before = each.heapBytes();
            compact(each, HISTORY / 4 * 3);
            assertHistory(each, HISTORY / 4 * 3);
            assertTrue(each.heapBytes() < before / 2);
            compact(each, HISTORY);
            assertHistory(each, HISTORY);
            assertEquals(0, ((Leaf) each.root()).oldBytes());
        }
    }

    @Test
    void isSavedUpToARevisionWhoseVersionHasLeftItsLeaf() throws IOException {
        IntStream.range(0, HISTORY / 8).forEach(number -> change(HOT, number % 7 == 3 ? 0 : 1));
        int chunk = OldVersions.MAX_CHUNK_VERSIONS;
        for (int revision : List.of(1, 4, chunk, chunk + 1, 2 * chunk + 9)) {
            KeyIndex loaded = savedAndLoaded(revision, -1);
            assertEquals(rows.get(revision - 1), loaded.publish().newest(HOT, HISTORY));
            rows.subList(revision, rows.size()).forEach(loaded::add);
            IndexRoot tree = loaded.publish();
            rows.forEach(row -> assertEquals(row, tree.newest(HOT, row.main())));
            assertEquals(index.current().liveKeys(), tree.liveKeys());
        }
        assertEquals(0, ((Leaf) savedAndLoaded(0, -1).root()).size());
    }

    @Test
    void isLoadedWithoutCompactedHistory() throws IOException {
        IntStream.range(0, 40_000).forEach(number -> change(Keys.DENSE.key.apply(number / 20), 1));
        assertTrue(savedAndLoaded(rows.size(), rows.size()).heapBytes() < index.heapBytes() / 4);
    }

    @ParameterizedTest
    @EnumSource(names = {"DENSE", "RANDOM"})
    void isNotKeptASecondTimeByThePublishedTree(Keys keys) {
        IntStream.range(0, keys.count).forEach(number -> change(keys.key.apply(number), 1));
        IndexRoot shown = index.publish();
        byte[] bound = keys.key.apply(keys.count / 3);
        int below = shown.count(new byte[0], bound, keys.count);
        for (int number = 0; number < keys.count; number++) {
            change(keys.key.apply(number), 0);
            if (number % 3 == 0) {
                change(keys.key.apply(keys.count + number), 1);
            }
            if (number % 1_000 == 0) {
                assertEquals(below, shown.count(new byte[0], bound, keys.count));
                assertEquals(number + 1, shown.find(keys.key.apply(number), keys.count).main());
            }
        }
        Set<byte[]> own = arrays(shown.root());
        own.removeAll(arrays(index.root()));
        assertTrue(sizeBytes(own) < index.heapBytes() / 8, sizeBytes(own) + " bytes are kept");
    }

    private void assertHistory(KeyIndex of, int oldest) {
        IndexRoot root = of.publish();
        IndexCursor cursor = root.cursor(HOT, null);
        assertTrue(cursor.next());
        for (Hit row : rows.subList(oldest - 1, HISTORY)) {
            assertEquals(row, root.newest(HOT, row.main()));
            assertEquals(!row.tombstone(), cursor.existsAt(row.main()));
        }
    }

    /// Compares the index's reported heap size with the arrays that its leaves keep in memory.
    private static void assertCounted(KeyIndex of) {
        long held = sizeBytes(arrays(of.root()));
        assertTrue(held <= of.heapBytes() && of.heapBytes() <= held * 1.05 + PAGE_BYTES,
                held + " bytes count as " + of.heapBytes());
    }

    private static Set<byte[]> arrays(Node root) {
        Set<byte[]> arrays = new HashSet<>();
        Path path = new Path();
        path.descend(root, new byte[0]);
        do {
            arrays.add(path.leaf.bytes);
        } while (path.next());
        return arrays;
    }

    private static long sizeBytes(Set<byte[]> arrays) {
        return arrays.stream().mapToLong(array -> array.length).sum();
    }

    private KeyIndex rebuilt() {
        IndexLoader loader = new IndexLoader(1 << 20, new Pages(PAGE_BYTES));
        VersionSorter sorter = loader.sorter();
        rows.forEach(sorter::add);
        sorter.flush();
        return loader.finish();
    }

    private KeyIndex savedAndLoaded() throws IOException {
        return savedAndLoaded(rows.size(), -1);
    }

    private KeyIndex savedAndLoaded(long revision, long compacted) throws IOException {
        var bytes = new ByteArrayOutputStream();
        IndexFormat.write(index::publish, revision, new DataOutputStream(bytes));
        return IndexFormat.read(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray())),
                compacted, new Pages(PAGE_BYTES));
    }

    private static void compact(KeyIndex of, long revision) {
        for (byte[] next = new byte[0]; next != null;) {
            next = of.compact(next, revision);
        }
    }

    private void change(byte[] key, long version) {
        long revision = rows.size() + 1;
        rows.add(new Hit(key, revision, version == 0 ? revision : 0, version,
                version * revision, 0));
        index.add(rows.getLast());
    }

    private static byte[] key(int prefixBytes, int randomBytes, int number) {
        byte[] random = new byte[randomBytes];
        new SplittableRandom(number).nextBytes(random);
        byte[] key = new byte[prefixBytes + randomBytes];
        System.arraycopy(random, 0, key, prefixBytes, randomBytes);
        return key;
    }
}
