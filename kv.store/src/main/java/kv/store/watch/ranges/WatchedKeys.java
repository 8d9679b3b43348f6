package kv.store.watch.ranges;

import java.util.Arrays;
import java.util.BitSet;
import kv.api.spi.storage.Slice;
import kv.store.column.BytesColumn;
import kv.store.range.Interval;

/// The range of keys of each watcher, by the watcher's slot. Confined to one thread.
public final class WatchedKeys {

    private final BytesColumn starts = new BytesColumn();
    private final BytesColumn ends = new BytesColumn();
    private final BitSet singles = new BitSet();

    /// Stores the range of a new watcher.
    public void add(int watcher, Interval interval) {
        starts.set(watcher, interval.from());
        singles.set(watcher, interval.single());
        if (!interval.single() && interval.to() != null) {
            ends.set(watcher, interval.to());
        }
    }

    /// Removes the range of a watcher that is in no [RangeIndex].
    public void remove(int watcher) {
        starts.clear(watcher);
        ends.clear(watcher);
    }

    /// The bytes that [#add] stores for a range.
    public static int sizeBytes(Interval interval) {
        return interval.from().length
                + (interval.single() || interval.to() == null ? 0 : interval.to().length);
    }

    /// The bytes that are stored for a watcher.
    public int sizeBytes(int watcher) {
        return start(watcher).length() + end(watcher).length();
    }

    /// Returns a copy of the range of a watcher.
    public Interval interval(int watcher) {
        Slice end = end(watcher);
        return new Interval(start(watcher).toBytes(),
                end.length() == 0 ? null : end.toBytes(), single(watcher));
    }

    boolean single(int watcher) {
        return singles.get(watcher);
    }

    Slice start(int watcher) {
        return starts.get(watcher);
    }

    /// The exclusive end; empty for a single key and for a range without an end.
    Slice end(int watcher) {
        return ends.get(watcher);
    }

    /// Whether two watchers watch the same keys.
    boolean same(int one, int other) {
        return single(one) == single(other)
                && compareStart(one, start(other)) == 0 && compareEnds(one, other) == 0;
    }

    int compareStart(int watcher, Slice key) {
        return compare(start(watcher), key);
    }

    /// Compares the ends of two ranges. A missing end is above all others.
    int compareEnds(int one, int other) {
        Slice first = end(one);
        Slice second = end(other);
        return first.length() == 0 || second.length() == 0
                ? second.length() - first.length() : compare(first, second);
    }

    /// Whether a key is below the end of a range.
    boolean reaches(int watcher, Slice key) {
        Slice end = end(watcher);
        return end.length() == 0 || compare(end, key) > 0;
    }

    private static int compare(Slice one, Slice other) {
        return Arrays.compareUnsigned(one.array(), one.offset(), one.offset() + one.length(),
                other.array(), other.offset(), other.offset() + other.length());
    }
}
