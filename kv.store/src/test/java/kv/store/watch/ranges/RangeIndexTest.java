package kv.store.watch.ranges;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import kv.api.spi.storage.Slice;
import kv.store.range.Interval;
import kv.store.schema.BigEndian;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RangeIndexTest {

    private final WatchedKeys keys = new WatchedKeys();
    private final RangeIndex index = new RangeIndex(keys);
    private final Map<Integer, Interval> watchers = new TreeMap<>();

    @ParameterizedTest
    @ValueSource(ints = {5, 100, 1_500})
    void findsExactlyTheWatchersOfAKey(int slots) {
        Random random = new Random(slots);
        for (int step = 0; step < 6_000; step++) {
            int watcher = random.nextInt(slots);
            assertEquals(watchers.containsKey(watcher), index.contains(watcher));
            if (index.contains(watcher)) {
                remove(watcher);
            } else {
                add(watcher, interval(random));
            }
            if (step % 7 == 0) {
                byte[] key = key(random);
                assertEquals(expected(key), found(key), "step " + step);
            }
        }
        List.copyOf(watchers.keySet()).forEach(this::remove);
        assertEquals(List.of(), found(key(random)));
    }

    /// A tree that is not balanced would overflow the stack.
    @Test
    void findsTheMatchingRangeAmongManyThatWereAddedInOrder() {
        for (int i = 0; i < 30_000; i++) {
            add(i, new Interval(BigEndian.of(3L * i), BigEndian.of(3L * i + 2), false));
        }
        for (int i = 0; i < 30_000; i++) {
            assertEquals(List.of(i), found(BigEndian.of(3L * i + 1)));
            assertEquals(List.of(), found(BigEndian.of(3L * i + 2)));
        }
    }

    @Test
    void groupsWatchersOfTheSameKeys() {
        byte[] key = {1};
        for (int watcher = 0; watcher < 6; watcher++) {
            add(watcher, new Interval(key, null, watcher % 2 == 0));
        }
        List<Integer> ranges = new ArrayList<>();
        index.find(Slice.of(key), ranges::add);
        assertEquals(2, ranges.size());
    }

    private void add(int watcher, Interval interval) {
        watchers.put(watcher, interval);
        keys.add(watcher, interval);
        index.add(watcher);
    }

    private void remove(int watcher) {
        watchers.remove(watcher);
        index.remove(watcher);
        keys.remove(watcher);
    }

    private static Interval interval(Random random) {
        byte[] from = key(random);
        return switch (random.nextInt(4)) {
            case 0 -> new Interval(from, null, true);
            case 1 -> new Interval(from, null, false);
            default -> new Interval(from, key(random), false);
        };
    }

    private static byte[] key(Random random) {
        byte[] key = new byte[1 + random.nextInt(2)];
        random.nextBytes(key);
        key[0] = (byte) (key[0] & 0x8f);
        return key;
    }

    private List<Integer> expected(byte[] key) {
        return watchers.keySet().stream()
                .filter(watcher -> watchers.get(watcher).contains(key)).toList();
    }

    private List<Integer> found(byte[] key) {
        List<Integer> found = new ArrayList<>();
        index.find(Slice.of(key), range -> index.forEachWatcher(range, found::add));
        return found.stream().sorted().toList();
    }
}
