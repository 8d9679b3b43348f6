package kv.store.watch.event;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import kv.api.spi.storage.Slice;
import kv.store.range.Interval;

/// The keys that a group of watchers watches. Immutable; any thread.
public final class KeySet {

    private final Set<ByteString> singles = new HashSet<>();
    /// The ranges, which are sorted and do not overlap.
    private final List<Interval> ranges = new ArrayList<>();

    private KeySet() {
    }

    /// Creates the set of all keys in some ranges.
    public static KeySet of(List<Interval> intervals) {
        KeySet keys = new KeySet();
        List<Interval> sorted = new ArrayList<>();
        for (Interval interval : intervals) {
            if (interval.single()) {
                keys.singles.add(UnsafeByteOperations.unsafeWrap(interval.from()));
            } else {
                sorted.add(interval);
            }
        }
        sorted.sort((one, other) -> Arrays.compareUnsigned(one.from(), other.from()));
        sorted.forEach(keys::join);
        return keys;
    }

    private void join(Interval next) {
        Interval last = ranges.isEmpty() ? null : ranges.getLast();
        if (last == null || last.to() != null
                && Arrays.compareUnsigned(next.from(), last.to()) > 0) {
            ranges.add(next);
        } else if (last.to() != null && (next.to() == null
                || Arrays.compareUnsigned(next.to(), last.to()) > 0)) {
            ranges.set(ranges.size() - 1, new Interval(last.from(), next.to(), false));
        }
    }

    /// All keys as ranges that do not overlap. None is empty or marked as a single key.
    List<Interval> intervals() {
        return Stream.concat(ranges.stream().filter(range -> !range.empty()),
                singles.stream().map(ByteString::toByteArray)
                        .filter(key -> !inRange(Slice.of(key)))
                        .map(key -> new Interval(key, Interval.after(key), false))).toList();
    }

    /// Whether one of the ranges contains the key.
    public boolean contains(Slice key) {
        return !singles.isEmpty() && singles.contains(UnsafeByteOperations.unsafeWrap(
                key.array(), key.offset(), key.length())) || inRange(key);
    }

    private boolean inRange(Slice key) {
        int low = 0;
        int high = ranges.size();
        while (low < high) {
            int middle = low + high >>> 1;
            if (compare(ranges.get(middle).from(), key) <= 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        if (low == 0) {
            return false;
        }
        byte[] to = ranges.get(low - 1).to();
        return to == null || compare(to, key) > 0;
    }

    private static int compare(byte[] bound, Slice key) {
        return Arrays.compareUnsigned(bound, 0, bound.length,
                key.array(), key.offset(), key.offset() + key.length());
    }
}
