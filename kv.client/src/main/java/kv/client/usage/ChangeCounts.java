package kv.client.usage;

import com.google.protobuf.ByteString;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Finds the names that occur most often, with a limited number of counters: when all are in use,
/// the rarest half is dropped. A name that returns after that may have a count that is too low, by
/// at most [#error()]. Thread-safe.
public final class ChangeCounts {

    private final int counters;
    private final Map<ByteString, Long> counts = new HashMap<>();
    private long total;
    private long error;

    /// The changes of a name. Immutable.
    public record Count(ByteString name, long changes) {
    }

    /// @param counters the maximum number of counters
    public ChangeCounts(int counters) {
        this.counters = counters;
    }

    /// Counts a change.
    public void add(ByteString name) {
        add(name, 1);
    }

    /// Counts a change with a weight, such as its size.
    public synchronized void add(ByteString name, long weight) {
        total += weight;
        if (counts.size() >= counters && !counts.containsKey(name)) {
            dropHalf();
        }
        counts.merge(name, weight, Long::sum);
    }

    private void dropHalf() {
        long median = counts.values().stream().sorted().skip(counts.size() / 2L).findFirst()
                .orElse(0L);
        counts.values().removeIf(count -> count <= median);
        error += median;
    }

    /// The number of all changes.
    public synchronized long total() {
        return total;
    }

    /// By how much a count can be too low.
    public synchronized long error() {
        return error;
    }

    /// The names with the most changes, the most frequent first.
    public synchronized List<Count> top(int most) {
        return counts.entrySet().stream()
                .map(entry -> new Count(entry.getKey(), entry.getValue()))
                .sorted(Comparator.comparingLong(Count::changes).reversed().thenComparing(
                        Count::name, ByteString.unsignedLexicographicalComparator()))
                .limit(most).toList();
    }
}
