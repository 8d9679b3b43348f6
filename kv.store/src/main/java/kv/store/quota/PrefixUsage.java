package kv.store.quota;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.atomic.LongAdder;
import kv.store.index.Hit;
import kv.store.index.IndexCursor;
import kv.store.range.Interval;
import kv.store.range.KeyReads;

/// The live keys and bytes under one prefix. Only kvd-apply counts; any thread reads.
///
/// The first count walks the prefix in slices, between log entries. A change of a key that the walk
/// has passed is added at once, and the walk finds all other changes itself. So the result is exact
/// without a snapshot of the index, and no compaction waits for the count.
public final class PrefixUsage {
    private final Interval range;
    /// The first key that is not counted yet; null when the whole prefix is counted.
    private volatile byte[] nextKey;
    private volatile long bytes;
    private volatile long keys;
    private final LongAdder refusedWrites = new LongAdder();
    private final UpdateAllowance allowance = new UpdateAllowance();

    PrefixUsage(String prefix) {
        range = rangeOf(prefix);
        nextKey = range.from();
    }

    static Interval rangeOf(String prefix) {
        byte[] from = prefix.getBytes(StandardCharsets.UTF_8);
        byte[] to = from.clone();
        to[to.length - 1]++; // UTF-8 has no byte 0xff, so there is no carry
        return new Interval(from, to, false);
    }

    Interval range() {
        return range;
    }

    /// Whether the first count has ended. Until then, the numbers are too low.
    public boolean isCounted() {
        return nextKey == null;
    }

    /// The sum of the lengths of the live keys and their values.
    public long bytes() {
        return bytes;
    }

    /// The number of live keys.
    public long keys() {
        return keys;
    }

    /// The writes to the prefix that this member has refused. Any thread may add.
    public LongAdder refusedWrites() {
        return refusedWrites;
    }

    UpdateAllowance allowance() {
        return allowance;
    }

    void restartCount() {
        nextKey = range.from();
        bytes = 0;
        keys = 0;
    }

    /// Continues the first count.
    ///
    /// @return how many entries of the index were visited, including deleted keys
    int countSlice(KeyReads reads, int maxEntries) {
        IndexCursor cursor = reads.index().cursor(nextKey, range.to());
        int visited = 0;
        while (cursor.next()) {
            if (visited == maxEntries) {
                nextKey = cursor.key();
                return visited;
            }
            replace(null, cursor.at(reads.revision()));
            visited++;
        }
        nextKey = null;
        return visited;
    }

    void onChange(Hit previous, Hit version) {
        if (isCounted() || Arrays.compareUnsigned(version.key(), nextKey) < 0) {
            replace(previous, version.tombstone() ? null : version);
        }
    }

    /// Writes each number once, so that no reader sees the room between removal and addition.
    private void replace(Hit removed, Hit added) {
        bytes = bytes + sizeOf(added) - sizeOf(removed);
        keys = keys + (added == null ? 0 : 1) - (removed == null ? 0 : 1);
    }

    /// The bytes that a version counts; 0 for null and for a deletion.
    static long sizeOf(Hit version) {
        return version == null || version.tombstone()
                ? 0 : version.key().length + version.valueBytes();
    }
}
