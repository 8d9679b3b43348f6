package kv.store.rows;

import kv.api.spi.storage.Slice;

/// A part of the [ValueCache] with a lock of its own. Any thread.
///
/// Java fills new memory with zeros, which makes all of it resident. So the stripe begins without
/// memory, and replaces its ring by a larger one when that is full. The steps are large, because a
/// replaced ring stays until the collector finds it.
final class CacheStripe {

    private static final int MIN_BYTES = 4 << 10;
    private static final int GROWTH = 4;
    /// Takes no row, so it never changes.
    private static final CacheRing EMPTY = new CacheRing(0);

    private final int maxBytes;
    private CacheRing ring = EMPTY;

    CacheStripe(long maxBytes) {
        this.maxBytes = (int) Math.min(1 << 30, maxBytes) & -8;
    }

    synchronized long heldBytes() {
        return ring.capacity();
    }

    synchronized boolean contains(long main, long sub) {
        return ring.contains(main, sub);
    }

    synchronized byte[] get(long main, long sub) {
        return ring.get(main, sub);
    }

    /// Adds a copy of a row, unless it is too large.
    synchronized void put(long main, long sub, Slice row) {
        if (!CacheRing.takes(maxBytes, row) || ring.contains(main, sub)) {
            return;
        }
        if (ring.capacity() < maxBytes && ring.isTooSmallFor(row)) {
            CacheRing larger = new CacheRing(nextCapacity(row));
            ring.moveTo(larger);
            ring = larger;
        }
        ring.put(main, sub, row);
    }

    synchronized void remove(long main, long sub) {
        ring.remove(main, sub);
    }

    /// The smallest of the steps up to [#maxBytes] that is larger than the ring and takes the row.
    private int nextCapacity(Slice row) {
        int capacity = maxBytes;
        int smaller = capacity / GROWTH & -8;
        while (smaller >= MIN_BYTES && smaller > ring.capacity() && CacheRing.takes(smaller, row)) {
            capacity = smaller;
            smaller = capacity / GROWTH & -8;
        }
        return capacity;
    }
}
