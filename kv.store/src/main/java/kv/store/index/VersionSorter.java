package kv.store.index;

import java.util.Arrays;
import java.util.function.Consumer;

/// Collects versions for an [IndexLoader], and passes them on in sorted runs. One thread.
///
/// It sorts numbers instead of comparing keys. Each number consists of five bytes of a key, the
/// size of the rest of the key, and the position of the version. Keys that these bytes do not
/// distinguish are sorted again by later bytes.
public final class VersionSorter {

    private static final int POSITION_BITS = 16;
    private static final int MAX_VERSIONS = 1 << POSITION_BITS;
    private static final int MAX_BYTES = 2 << 20;
    private static final int DIGIT_BYTES = 5;
    /// Stands for the size of every rest that is longer than [#DIGIT_BYTES].
    private static final int LONGER = DIGIT_BYTES + 1;
    private static final int SIZE_BITS = 3;

    private final Consumer<SortedRun> runs;
    /// Each key, followed by the record of its version.
    private byte[] bytes = new byte[0];
    /// For each version the offsets of its key and of its record, and after them the used size.
    private int[] offsets = new int[3];
    private int count;

    VersionSorter(Consumer<SortedRun> runs) {
        this.runs = runs;
    }

    /// Adds a version. It must be newer than the versions of its key that this sorter got before.
    public void add(Hit version) {
        byte[] key = version.key();
        int at = offsets[2 * count];
        bytes = Buffers.withRoom(bytes, at, key.length + Versions.MAX_BYTES);
        if (offsets.length == 2 * count + 1) {
            offsets = Arrays.copyOf(offsets, 4 * count + 1);
        }
        System.arraycopy(key, 0, bytes, at, key.length);
        offsets[2 * count + 1] = at + key.length;
        count++;
        offsets[2 * count] = Versions.write(bytes, at + key.length, version, Versions.NONE);
        if (count == MAX_VERSIONS || offsets[2 * count] > MAX_BYTES) {
            flush();
        }
    }

    /// Passes the collected versions to the loader.
    public void flush() {
        if (count == 0) {
            return;
        }
        long[] order = new long[count];
        Arrays.setAll(order, position -> position);
        sort(order, 0, count, 0);
        SortedRun run = new SortedRun();
        for (long number : order) {
            int at = 2 * position(number);
            run.add(bytes, offsets[at], offsets[at + 1], offsets[at + 2]);
        }
        count = 0;
        runs.accept(run);
    }

    /// Sorts a part of `order` whose keys are equal in their first `equal` bytes.
    private void sort(long[] order, int from, int to, int equal) {
        int skipped = equal + commonPrefix(order, from, to, equal);
        for (int i = from; i < to; i++) {
            order[i] = number(position(order[i]), skipped);
        }
        Arrays.sort(order, from, to);
        for (int first = from, end = from; first < to; first = end) {
            long digit = order[first] >>> POSITION_BITS;
            while (end < to && order[end] >>> POSITION_BITS == digit) {
                end++;
            }
            if (end - first > 1 && digit % (1 << SIZE_BITS) == LONGER) {
                sort(order, first, end, skipped + DIGIT_BYTES);
            }
        }
    }

    /// The number of bytes after the first `skipped` ones that all keys of a part share.
    private int commonPrefix(long[] order, int from, int to, int skipped) {
        int first = offsets[2 * position(order[from])] + skipped;
        int common = offsets[2 * position(order[from]) + 1] - first;
        for (int i = from + 1; i < to && common > 0; i++) {
            int at = 2 * position(order[i]);
            common = Bounds.commonPrefix(
                    bytes, first, first + common, bytes, offsets[at] + skipped, offsets[at + 1]);
        }
        return common;
    }

    private long number(int position, int skipped) {
        int from = offsets[2 * position] + skipped;
        int size = offsets[2 * position + 1] - from;
        long digit = 0;
        for (int i = 0; i < DIGIT_BYTES; i++) {
            digit = digit << Byte.SIZE | (i < size ? bytes[from + i] & 0xff : 0);
        }
        return (digit << SIZE_BITS | Math.min(size, LONGER)) << POSITION_BITS | position;
    }

    private static int position(long number) {
        return (int) number & MAX_VERSIONS - 1;
    }
}
