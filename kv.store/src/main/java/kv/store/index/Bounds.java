package kv.store.index;

import java.util.Arrays;
import kv.store.schema.BigEndian;

/// The lower bounds of a branch's children, in order. The first child needs none. Immutable.
///
/// Comparing full keys would cost two cache misses in each step of a search. So the *heads* of all
/// bounds are kept in one array: the eight bytes after the prefix that all bounds share. Only
/// bounds with equal heads are compared in full.
final class Bounds {

    private final byte[][] lows;
    private final long[] heads;
    private final int shared;

    Bounds(byte[]... lows) {
        this.lows = lows;
        shared = lows.length == 0 ? 0 : commonPrefix(lows[0], lows[lows.length - 1]);
        heads = new long[lows.length];
        for (int i = 0; i < lows.length; i++) {
            heads[i] = head(lows[i]);
        }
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
        if (lows.length == 0) {
            return 0;
        }
        int prefixed = Arrays.compareUnsigned(
                key, 0, Math.min(key.length, shared), lows[0], 0, shared);
        if (prefixed != 0) {
            return prefixed < 0 ? 0 : lows.length;
        }
        long head = head(key);
        int low = 0;
        int high = lows.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            long other = heads[middle];
            if (other < head
                    || other == head && Arrays.compareUnsigned(lows[middle], key) <= 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /// The lower bound of a child, which must not be the first.
    byte[] low(int child) {
        return lows[child - 1];
    }

    /// Returns a copy in which `others` replace some bounds.
    ///
    /// @param from first child whose bound is removed
    /// @param to the child after the last one whose bound is removed
    Bounds with(int from, int to, Bounds others) {
        byte[][] all = new byte[lows.length - (to - from) + others.lows.length][];
        System.arraycopy(lows, 0, all, 0, from - 1);
        System.arraycopy(others.lows, 0, all, from - 1, others.lows.length);
        System.arraycopy(lows, to - 1, all, from - 1 + others.lows.length, lows.length - to + 1);
        return new Bounds(all);
    }

    /// Returns a copy with the bounds of some of the children.
    Bounds part(int from, int to) {
        return new Bounds(Arrays.copyOfRange(lows, from, Math.max(from, to - 1)));
    }

    /// Converts eight bytes of a key to a number that sorts like the key. Short keys are padded
    /// with zeros.
    private long head(byte[] key) {
        if (key.length - shared >= Long.BYTES) {
            return BigEndian.get(key, shared) ^ Long.MIN_VALUE;
        }
        long head = 0;
        for (int at = shared; at < shared + Long.BYTES; at++) {
            head = head << Byte.SIZE | (at < key.length ? key[at] & 0xff : 0);
        }
        return head ^ Long.MIN_VALUE;
    }
}
