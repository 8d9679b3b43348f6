package kv.store.engine;

import kv.store.column.LongColumn;
import kv.store.index.Hit;

/// The large rows that a scan of table `key` has seen. [RowScrubber] need not look them up again,
/// which would read them in the order of their keys, and so each with its own request to the disk.
/// A row that is left out only costs that lookup. One thread at a time.
final class ScannedRows {

    /// Smaller rows share a request to the disk with many others, and may be too many to remember.
    static final int MIN_ROW_BYTES = 1024;

    private static final int SUB_BITS = 20;
    private static final long TOO_LARGE = -1;

    private final long capacity;
    private final LongColumn ascending = new LongColumn(0);
    private int size;

    ScannedRows(long memoryBytes) {
        capacity = memoryBytes / Long.BYTES;
    }

    /// Notes a row that is no tombstone. Its revision must be above all earlier ones.
    void add(long main, long sub, int rowBytes) {
        long packed = pack(main, sub);
        if (rowBytes >= MIN_ROW_BYTES && size < capacity && packed != TOO_LARGE) {
            ascending.set(size++, packed);
        }
    }

    boolean contains(Hit version) {
        long packed = pack(version.main(), version.sub());
        int from = 0;
        int to = size;
        while (from < to) {
            int middle = from + to >>> 1;
            if (ascending.get(middle) < packed) {
                from = middle + 1;
            } else {
                to = middle;
            }
        }
        return from < size && ascending.get(from) == packed && !version.tombstone();
    }

    private static long pack(long main, long sub) {
        return main <= Long.MAX_VALUE >> SUB_BITS && sub >>> SUB_BITS == 0
                ? main << SUB_BITS | sub : TOO_LARGE;
    }
}
