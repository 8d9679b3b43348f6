package kv.store.index;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Compares the index with sorted maps under random changes: published trees, old revisions,
/// counts, compactions and restarts.
class IndexModelTest {

    private static final int STEPS = 24_000;
    private static final int VIEWS = 4;
    /// So small that leaves often move.
    private static final int PAGE_BYTES = 32 << 10;

    private final NavigableMap<byte[], NavigableMap<Long, Hit>> model =
            new TreeMap<>(Arrays::compareUnsigned);
    private KeyIndex index = new KeyIndex(new Pages(PAGE_BYTES));
    private final ArrayDeque<View> views = new ArrayDeque<>();
    private long main = 1;
    private long compacted = -1;

    /// A published tree and its revision.
    private record View(IndexRoot root, long revision) {
    }

    /// How the random keys of a run are formed.
    enum Keys {
        DENSE(random -> ("k" + random.nextInt(5_000)).getBytes()),
        BYTES(random -> {
            byte[] key = new byte[random.nextInt(4)];
            random.nextBytes(key);
            for (int i = 0; i < key.length; i++) {
                key[i] = (byte) (random.nextBoolean() ? 0 : key[i] & -127);
            }
            return key;
        }),
        LONG(random -> {
            byte[] key = new byte[1 + random.nextInt(3) * 5_000 + random.nextInt(3)];
            key[key.length - 1] = (byte) random.nextInt(50);
            return key;
        }),
        // Their bounds are about as long as a head.
        PADDED(random -> ("%d%s%d".formatted(random.nextInt(3),
                "\0".repeat(random.nextInt(3, 9)), random.nextInt(400))).getBytes()),
        FEW(random -> new byte[] {(byte) (random.nextInt(3) * random.nextInt(40))}),
        // One history outgrows its leaf.
        HOT(random -> ("k" + (random.nextInt(20) == 0 ? random.nextInt(99) : 50)).getBytes());

        private final Function<Random, byte[]> next;

        Keys(Function<Random, byte[]> next) {
            this.next = next;
        }
    }

    @ParameterizedTest
    @EnumSource
    void agreesWithSortedMaps(Keys keys) throws IOException {
        Random random = new Random(keys.ordinal());
        for (int step = 0; step < STEPS; step++) {
            // Alternates between growing and shrinking, so that leaves are divided, joined and
            // removed.
            boolean growing = step / 6_000 % 2 == 0;
            change(keys.next.apply(random), random.nextInt(4) > 0 == growing);
            if (random.nextInt(50) == 0) {
                publish();
            }
            if (random.nextInt(3_000) == 0) {
                compact(compacted + random.nextLong(main - compacted));
            }
            if (step % 5_000 == 4_999) {
                restart(random);
            } else if (step % 5_000 == 2_499) {
                saveAndLoad(keys, random);
            }
            if (random.nextInt(800) == 0) {
                views.forEach(view -> compare(view, keys, random));
            }
        }
        for (byte[] key : List.copyOf(model.keySet())) {
            change(key, false);
        }
        compact(main + 1);
        IndexRoot root = index.publish();
        assertEquals(0, root.liveKeys());
        assertFalse(root.cursor(new byte[0], null).next());
    }

    private void change(byte[] key, boolean put) {
        NavigableMap<Long, Hit> versions = model.get(key);
        Hit before = versions == null ? null : versions.lastEntry().getValue();
        boolean exists = before != null && !before.tombstone();
        Hit found = index.find(key);
        assertEquals(exists, found != null);
        if (!put && !exists) {
            return;
        }
        main++;
        Hit next = !put ? new Hit(key, main, 0, 0, 0, 0)
                : new Hit(key, main, main % 3, exists ? found.version() + 1 : 1,
                        exists ? found.create() : main, main % 5 == 0 ? -main : 0,
                        (int) (1 + main * main % 70_000), (int) -main);
        index.add(next);
        model.computeIfAbsent(key, absent -> new TreeMap<>()).put(main, next);
    }

    /// Continues with an index that is loaded from the model, in runs of random length that are
    /// sometimes merged early.
    private void restart(Random random) {
        IndexLoader loader = new IndexLoader(random.nextInt(1 << 20), new Pages(PAGE_BYTES));
        List<VersionSorter> sorters = List.of(loader.sorter(), loader.sorter());
        TreeMap<Long, Hit> rows = new TreeMap<>();
        model.values().forEach(rows::putAll);
        for (Hit row : rows.values()) {
            VersionSorter sorter = sorters.get(random.nextInt(sorters.size()));
            sorter.add(row);
            if (random.nextInt(500) == 0) {
                sorter.flush();
            }
        }
        sorters.forEach(VersionSorter::flush);
        index = loader.finish();
        publish();
    }

    /// Saves the index while it changes and its leaves are joined, and continues with the saved
    /// versions and the later ones, after a further compaction.
    private void saveAndLoad(Keys keys, Random random) throws IOException {
        var bytes = new ByteArrayOutputStream();
        long saved = main;
        compacted += random.nextLong(saved - compacted);
        IndexFormat.write(() -> {
            for (int left = random.nextInt(40); left > 0; left--) {
                change(keys.next.apply(random), random.nextBoolean());
            }
            index.compact(keys.next.apply(random), compacted);
            if (random.nextInt(5) == 0) {
                compact(compacted);
            }
            return index.publish();
        }, saved, new DataOutputStream(bytes));
        IndexLoader loader = new IndexLoader(random.nextInt(1 << 16), new Pages(PAGE_BYTES));
        VersionSorter later = loader.sorter();
        model.values().forEach(all -> all.tailMap(saved, false).values().forEach(later::add));
        later.flush();
        compacted += random.nextLong(saved - compacted);
        var in = new DataInputStream(new ByteArrayInputStream(bytes.toByteArray()));
        index = IndexFormat.read(in, compacted, new Pages(PAGE_BYTES));
        loader.addTo(index);
        views.clear();
        assertEquals(0, in.available());
        publish();
        compare(views.getLast(), keys, random);
    }

    private void publish() {
        views.add(new View(index.publish(), main));
        if (views.size() > VIEWS) {
            views.remove();
        }
    }

    private void compact(long revision) {
        compacted = revision;
        views.removeIf(view -> view.revision < revision);
        for (byte[] next = new byte[0]; next != null;) {
            next = index.compact(next, revision);
        }
        model.values().forEach(versions -> {
            Long newest = versions.floorKey(revision);
            if (newest != null) {
                boolean kept = !versions.get(newest).tombstone();
                versions.headMap(newest, !kept).clear();
            }
        });
        model.values().removeIf(Map::isEmpty);
    }

    private void compare(View view, Keys keys, Random random) {
        long newest = view.revision;
        byte[] from = keys.next.apply(random);
        byte[] other = keys.next.apply(random);
        byte[] to = random.nextInt(3) == 0 || Arrays.compareUnsigned(from, other) >= 0
                ? null : other;
        assertEquals(existing(new byte[0], null, newest).size(), view.root.liveKeys());
        assertEquals(existing(from, to, newest).size(), view.root.count(from, to, newest));
        long oldest = Math.max(0, compacted);
        long revision = oldest + random.nextLong(newest - oldest + 1);
        List<Hit> expected = existing(from, to, revision);
        IndexCursor cursor = view.root.cursor(from, to);
        int found = 0;
        while (cursor.next()) {
            Hit hit = cursor.at(revision);
            assertEquals(hit != null, cursor.existsAt(revision));
            if (hit != null) {
                assertSame(expected.get(found), hit);
                found++;
            }
        }
        assertEquals(expected.size(), found);
        Hit one = view.root.find(from, revision);
        boolean exists = !expected.isEmpty() && Arrays.equals(expected.getFirst().key(), from);
        if (exists) {
            assertSame(expected.getFirst(), one);
        } else {
            assertNull(one);
        }
    }

    private static void assertSame(Hit expected, Hit found) {
        assertArrayEquals(expected.key(), found.key());
        assertEquals(expected, new Hit(expected.key(), found.main(), found.sub(), found.version(),
                found.create(), found.lease(), found.rowBytes(), found.checksum()));
    }

    private List<Hit> existing(byte[] from, byte[] to, long revision) {
        List<Hit> existing = new ArrayList<>();
        NavigableMap<byte[], NavigableMap<Long, Hit>> range =
                to == null ? model.tailMap(from, true) : model.subMap(from, true, to, false);
        range.values().forEach(versions -> {
            Map.Entry<Long, Hit> newest = versions.floorEntry(revision);
            if (newest != null && !newest.getValue().tombstone()) {
                existing.add(newest.getValue());
            }
        });
        return existing;
    }
}
