package kv.client.keys;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Counts the keys of a bulk change by their outcome. Used by one thread.
///
/// @param <E> the possible outcomes for a key
public final class KeyOutcomeCounts<E extends Enum<E> & KeyOutcomeCounts.Worded> {

    private final SortedMap<E, Long> counts = new TreeMap<>();

    /// An outcome for a key that has a label for people.
    public interface Worded {

        /// The label in output for people. Output for programs uses the name of the constant.
        String words();
    }

    /// Counts a key, and returns how many have this outcome now.
    public long add(E outcome) {
        return counts.merge(outcome, 1L, Long::sum);
    }

    /// The number of keys with this outcome.
    public long count(E outcome) {
        return counts.getOrDefault(outcome, 0L);
    }

    /// The number of keys whose outcome matches the predicate.
    public long sum(Predicate<E> which) {
        return counts.entrySet().stream().filter(count -> which.test(count.getKey()))
                .mapToLong(Map.Entry::getValue).sum();
    }

    /// Whether no key is counted.
    public boolean isEmpty() {
        return counts.isEmpty();
    }

    /// The counts, such as `Keys: 3 new, 1 kept`.
    public String text() {
        return counts.entrySet().stream()
                .map(count -> count.getValue() + " " + count.getKey().words())
                .collect(Collectors.joining(", ", "Keys: ", ""));
    }
}
