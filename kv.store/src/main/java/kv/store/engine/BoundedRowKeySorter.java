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
final class BoundedRowKeySorter {

    private static final int MAIN_SHIFT = 1 + Integer.SIZE;
    private static final long MAIN_REVISION_RANGE = 1L << Long.SIZE - 1 - MAIN_SHIFT;
    private static final long NONE = Long.MAX_VALUE;

    private final int capacity;
    private final long firstMainRevision;
    private final long firstPackedKey;
    /// The lowest packed key that was dropped because the capacity was reached.
    private long endPackedKey = NONE;
    /// The lowest offered main revision that is too far above `firstMainRevision` to be packed.
    private long distantMainRevision = NONE;
    private long[] packedKeys = new long[2];
    private int size;
    private int takenCount;

    /// @param capacity the most keys to keep; at least 2
    BoundedRowKeySorter(int capacity) {
        this(capacity, 0, 0);
    }

    private BoundedRowKeySorter(int capacity, long firstMainRevision, long firstPackedKey) {
        this.capacity = capacity;
        this.firstMainRevision = firstMainRevision;
        this.firstPackedKey = firstPackedKey;
    }

    /// Offers the row key of a version. Each version must be offered only once.
    void offer(Hit version) {
        long main = version.main() - firstMainRevision;
        if (main >= MAIN_REVISION_RANGE) {
            distantMainRevision = Math.min(distantMainRevision, version.main());
        } else if (main >= 0) {
            offer(main << MAIN_SHIFT | version.sub() << 1 | (version.tombstone() ? 1 : 0));
        }
    }

    private void offer(long key) {
        if (key < firstPackedKey || key >= endPackedKey) {
            return;
        }
        if (size == packedKeys.length) {
            packedKeys = Arrays.copyOf(packedKeys, Math.min(capacity, 2 * size));
        }
        packedKeys[size++] = key;
        if (size == capacity) {
            Arrays.sort(packedKeys);
            size /= 2;
            endPackedKey = packedKeys[size];
        }
    }

    /// Removes and returns up to `limit` of the lowest keys, in order. Call it only after the last
    /// offer.
    List<byte[]> take(int limit) {
        if (takenCount == 0) {
            Arrays.sort(packedKeys, 0, size);
        }
        List<byte[]> lowest = new ArrayList<>();
        while (takenCount < size && lowest.size() < limit) {
            long key = packedKeys[takenCount++];
            lowest.add(RevisionKey.of(firstMainRevision + (key >>> MAIN_SHIFT),
                    Integer.toUnsignedLong((int) (key >>> 1)), (key & 1) != 0));
        }
        return lowest;
    }

    boolean isEmpty() {
        return takenCount == size;
    }

    /// The sorter for the next pass, which takes the keys that this one has dropped; empty if none
    /// were dropped.
    Optional<BoundedRowKeySorter> successor() {
        if (endPackedKey != NONE) {
            return Optional.of(new BoundedRowKeySorter(capacity, firstMainRevision, endPackedKey));
        }
        return distantMainRevision == NONE
                ? Optional.empty()
                : Optional.of(new BoundedRowKeySorter(capacity, distantMainRevision, 0));
    }
}
