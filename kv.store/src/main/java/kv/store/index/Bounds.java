package kv.store.index;

import java.util.Arrays;
import java.util.function.IntFunction;
import kv.store.schema.BigEndian;

/// The lower bounds of a branch's children, in order. The first child needs none. Immutable.
///
/// Comparing full keys would cost two cache misses in each step of a search. So the *heads* of all
/// bounds are kept in one array: the seven bytes after the prefix that all bounds share, and how
/// many there are. Most bounds are so short that they need no array of their own.
final class Bounds {

    private static final int HEAD_BYTES = 7;
    /// The size in the head of every key that has more bytes than the head.
    private static final int LONGER = HEAD_BYTES + 1;
    /// A head, a reference and the header of an array.
    private static final int BOUND_BYTES = 32;

    private final byte[] prefix;
    private final long[] heads;
    /// The bounds that are longer than their heads; null for the others.
    private final byte[][] longer;

    Bounds(byte[]... lows) {
        this(lows.length, child -> lows[child - 1]);
    }

    /// Takes the bounds one by one, because each may be a copy of a very long prefix.
    Bounds(int count, IntFunction<byte[]> lowOfChild) {
        byte[] first = count == 0 ? new byte[0] : lowOfChild.apply(1);
        prefix = count == 0 ? first
                : Arrays.copyOf(first, commonPrefix(first, lowOfChild.apply(count)));
        heads = new long[count];
        longer = new byte[count][];
        for (int i = 0; i < count; i++) {
            byte[] low = lowOfChild.apply(i + 1);
            heads[i] = head(low);
            longer[i] = (byte) heads[i] == LONGER ? low : null;
        }
    }

    /// The heap that the bounds take.
    long heapBytes() {
        long sum = prefix.length + (long) heads.length * BOUND_BYTES;
        for (byte[] low : longer) {
            sum += low == null ? 0 : low.length;
        }
        return sum;
    }

    /// Returns the shortest key that separates two keys: above `left`, and at most `right`.
    static byte[] between(byte[] left, byte[] right) {
        return Arrays.copyOf(right, commonPrefix(left, right) + 1);
    }

    static int commonPrefix(byte[] one, byte[] other) {
        return commonPrefix(one, 0, one.length, other, 0, other.length);
    }

    static int commonPrefix(
            byte[] one, int from, int to, byte[] other, int otherFrom, int otherTo) {
        int differs = Arrays.mismatch(one, from, to, other, otherFrom, otherTo);
        return differs < 0 ? to - from : differs;
    }

    /// The index of the child whose range contains the key.
    int childOf(byte[] key) {
        int prefixed = Arrays.compareUnsigned(
                key, 0, Math.min(key.length, prefix.length), prefix, 0, prefix.length);
        if (prefixed != 0) {
            return prefixed < 0 ? 0 : heads.length;
        }
        long head = head(key);
        int low = 0;
        int high = heads.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            long other = heads[middle];
            if (other < head || other == head && ((byte) head != LONGER
                    || Arrays.compareUnsigned(longer[middle], key) <= 0)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /// The lower bound of a child, which must not be the first.
    byte[] low(int child) {
        long head = heads[child - 1];
        if ((byte) head == LONGER) {
            return longer[child - 1];
        }
        byte[] low = Arrays.copyOf(prefix, prefix.length + (byte) head);
        System.arraycopy(BigEndian.of(head ^ Long.MIN_VALUE), 0, low, prefix.length, (byte) head);
        return low;
    }

    /// Returns a copy in which `others` replace some bounds.
    ///
    /// @param from first child whose bound is removed
    /// @param to the child after the last one whose bound is removed
    Bounds with(int from, int to, Bounds others) {
        if (from == to && others.heads.length == 0) {
            return this;
        }
        int next = from + others.heads.length;
        return new Bounds(heads.length - to + next, child -> child < from ? low(child)
                : child < next ? others.low(child - from + 1) : low(child - next + to));
    }

    /// Returns a copy with the bounds of some of the children.
    Bounds part(int from, int to) {
        return new Bounds(Math.max(0, to - from - 1), child -> low(from + child));
    }

    /// Converts a key that starts with the prefix to a number that sorts like the key. Short keys
    /// are padded with zeros.
    private long head(byte[] key) {
        int size = key.length - prefix.length;
        if (size >= LONGER) {
            return (BigEndian.get(key, prefix.length) & ~0xffL | LONGER) ^ Long.MIN_VALUE;
        }
        long head = size;
        for (int at = 0; at < size; at++) {
            head |= (key[prefix.length + at] & 0xffL) << (HEAD_BYTES - at) * Byte.SIZE;
        }
        return head ^ Long.MIN_VALUE;
    }
}
