package kv.member.call.traffic;

import java.util.Arrays;
import java.util.stream.Stream;
import kv.api.report.ClientsReport;

/// The tallies of the users, addresses or prefixes with the most load, by the algorithm of Misra
/// and Gries. Not thread-safe.
///
/// When a new name finds the table full, the median weight is subtracted from all, and those with
/// nothing left are dropped. So no tally is too high, and none lacks more load than
/// [#maxLoadError]. That is 0 up to [#CAPACITY] names, and never above 1/64 of all load, also after
/// tables were merged.
final class HeavyHitters {
    static final int CAPACITY = 128;
    private static final int SLOT_BITS = 8;

    private final boolean tracksPrefixes;
    /// The first [#size] tallies are in use. The others are kept for reuse, or are null.
    private final TrafficTally[] tallies = new TrafficTally[CAPACITY];
    /// A hash table with linear probing.
    private final TrafficTally[] slots = new TrafficTally[1 << SLOT_BITS];
    private final long[] weights = new long[CAPACITY];
    private int size;
    private long maxLoadError;

    HeavyHitters(boolean tracksPrefixes) {
        this.tracksPrefixes = tracksPrefixes;
    }

    void add(long id, TrafficTally amount, TrafficSource source) {
        TrafficTally tally = slots[slot(id)];
        (tally == null ? insert(id, source) : tally).add(amount, source);
    }

    /// The slot of a name, or the free one where it belongs.
    private int slot(long id) {
        int slot = (int) (id >>> Long.SIZE - SLOT_BITS);
        while (slots[slot] != null && slots[slot].nameHash != id) {
            slot = (slot + 1) % slots.length;
        }
        return slot;
    }

    private TrafficTally insert(long id, TrafficSource source) {
        if (size == CAPACITY) {
            dropLighterHalf();
        }
        if (tallies[size] == null) {
            tallies[size] = new TrafficTally();
        }
        TrafficTally tally = tallies[size++];
        tally.resetFor(id);
        if (tracksPrefixes) {
            tally.setPrefix(source);
        }
        slots[slot(id)] = tally;
        return tally;
    }

    private void dropLighterHalf() {
        Arrays.setAll(weights, at -> tallies[at].weight);
        Arrays.sort(weights);
        long median = weights[CAPACITY / 2];
        maxLoadError += median;
        Arrays.fill(slots, null);
        size = 0;
        for (int at = 0; at < CAPACITY; at++) {
            TrafficTally tally = tallies[at];
            tally.weight -= median;
            if (tally.weight > 0) {
                tallies[at] = tallies[size];
                tallies[size++] = tally;
                slots[slot(tally.nameHash)] = tally;
            }
        }
    }

    void addAll(HeavyHitters other) {
        maxLoadError += other.maxLoadError;
        for (int at = 0; at < other.size; at++) {
            add(other.tallies[at].nameHash, other.tallies[at], other.tallies[at].source());
        }
    }

    void clear() {
        Arrays.fill(slots, null);
        size = 0;
        maxLoadError = 0;
    }

    Stream<TrafficTally> tallies() {
        return Arrays.stream(tallies, 0, size);
    }

    ClientsReport.Table report() {
        return new ClientsReport.Table(maxLoadError, tallies().map(TrafficTally::report).toList());
    }
}
