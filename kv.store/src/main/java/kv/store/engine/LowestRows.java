package kv.store.engine;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import kv.store.index.Hit;
import kv.store.schema.RevisionKey;

/// Sorts row keys of table `key` in bounded memory, in several passes. An instance keeps the lowest
/// keys that it is offered, and leaves the others to a [#successor], which must be offered all keys
/// again. One thread.
///
/// Each key is packed into one `long`: its main revision relative to `firstMainRevision`, its sub
/// revision, and a tombstone bit.
final class LowestRows {

    private static final int MAIN_SHIFT = 1 + Integer.SIZE;
    private static final long MAINS = 1L << Long.SIZE - 1 - MAIN_SHIFT;
    private static final long NONE = Long.MAX_VALUE;

    private final int capacity;
    private final long firstMain;
    private final long first;
    /// The lowest packed key that was dropped because the capacity was reached.
    private long end = NONE;
    /// The lowest offered main revision that is too far above `firstMainRevision` to be packed.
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

    /// Offers the row key of a version. Each version must be offered only once.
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

    /// Removes and returns up to `limit` of the lowest keys, in order. Call it only after the last
    /// offer.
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

    /// The sorter for the next pass, which takes the keys that this one has dropped; empty if none
    /// were dropped.
    Optional<LowestRows> successor() {
        if (end != NONE) {
            return Optional.of(new LowestRows(capacity, firstMain, end));
        }
        return distantMain == NONE
                ? Optional.empty() : Optional.of(new LowestRows(capacity, distantMain, 0));
    }
}
