package kv.store.range;

import com.google.protobuf.ByteString;
import java.util.Arrays;

/// The key range of a request: one key, all keys from a key on, or a half-open range.
///
/// @param from the first key
/// @param to exclusive end; null for no end; ignored for a single key
/// @param single whether the range contains only the key `from`
public record Interval(byte[] from, byte[] to, boolean single) {

    /// Creates the range from the fields of a request. An empty `range_end` means one key; a single
    /// zero byte means no end.
    public static Interval of(ByteString key, ByteString rangeEnd) {
        byte[] from = key.toByteArray();
        if (rangeEnd.isEmpty()) {
            return new Interval(from, null, true);
        }
        boolean endless = rangeEnd.size() == 1 && rangeEnd.byteAt(0) == 0;
        return new Interval(from, endless ? null : rangeEnd.toByteArray(), false);
    }

    /// Exclusive end of the range; null for no end.
    byte[] end() {
        return single ? after(from) : to;
    }

    /// Returns the lowest key above `key`.
    public static byte[] after(byte[] key) {
        return Arrays.copyOf(key, key.length + 1);
    }

    /// The part of this range that is inside `bounds`, which must have an end.
    public Interval within(Interval bounds) {
        byte[] end = end();
        boolean startsInside = Arrays.compareUnsigned(from, bounds.from) > 0;
        boolean endsInside = end != null && Arrays.compareUnsigned(end, bounds.to) < 0;
        return new Interval(startsInside ? from : bounds.from, endsInside ? end : bounds.to, false);
    }

    /// Whether the range cannot contain a key.
    public boolean empty() {
        return !single && to != null && Arrays.compareUnsigned(from, to) >= 0;
    }

    /// Whether the range contains the key.
    public boolean contains(byte[] key) {
        if (single) {
            return Arrays.equals(from, key);
        }
        return Arrays.compareUnsigned(from, key) <= 0
                && (to == null || Arrays.compareUnsigned(key, to) < 0);
    }
}
