package kv.store.engine;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import kv.store.index.Hit;
import kv.store.schema.RevisionKey;

/// Sorts keys of table `key` in limited memory. It keeps the lowest of those that it is offered,
/// and leaves the others to a [#successor], which must be offered all of them again. One thread.
///
/// A key takes one `long`: its main revision above the first one, its sub revision, and a bit for a
/// tombstone.
final class LowestRows {

    private static final int MAIN_SHIFT = 1 + Integer.SIZE;
    private static final long MAINS = 1L << Long.SIZE - 1 - MAIN_SHIFT;
    private static final long NONE = Long.MAX_VALUE;

    private final int capacity;
    private final long firstMain;
    private final long first;
    /// The lowest key for which there was no room.
    private long end = NONE;
    /// The lowest main revision that is too far from the first one.
    private long distantMain = NONE;
    private long[] keys = new long[2];
    private int size;
    private int taken;

    /// @param capacity the most keys to keep; at least 2
    LowestRows(int capacity) {
        this(capacity, 0, 0);
    }

    private LowestRows(int capacity, long firstMain, long first) {
        this.capacity = capacity;
        this.firstMain = firstMain;
        this.first = first;
    }

    /// Offers the row of a version, once.
    void offer(Hit version) {
        long main = version.main() - firstMain;
        if (main >= MAINS) {
            distantMain = Math.min(distantMain, version.main());
        } else if (main >= 0) {
            offer(main << MAIN_SHIFT | version.sub() << 1 | (version.tombstone() ? 1 : 0));
        }
    }

    private void offer(long key) {
        if (key < first || key >= end) {
            return;
        }
        if (size == keys.length) {
            keys = Arrays.copyOf(keys, Math.min(capacity, 2 * size));
        }
        keys[size++] = key;
        if (size == capacity) {
            Arrays.sort(keys);
            size /= 2;
            end = keys[size];
        }
    }

    /// Removes the lowest keys, after the last offer.
    List<byte[]> take(int limit) {
        if (taken == 0) {
            Arrays.sort(keys, 0, size);
        }
        List<byte[]> lowest = new ArrayList<>();
        while (taken < size && lowest.size() < limit) {
            long key = keys[taken++];
            lowest.add(RevisionKey.of(firstMain + (key >>> MAIN_SHIFT),
                    Integer.toUnsignedLong((int) (key >>> 1)), (key & 1) != 0));
        }
        return lowest;
    }

    boolean isEmpty() {
        return taken == size;
    }

    /// The instance for the keys that this one has not kept; empty if there are none.
    Optional<LowestRows> successor() {
        if (end != NONE) {
            return Optional.of(new LowestRows(capacity, firstMain, end));
        }
        return distantMain == NONE
                ? Optional.empty() : Optional.of(new LowestRows(capacity, distantMain, 0));
    }
}
