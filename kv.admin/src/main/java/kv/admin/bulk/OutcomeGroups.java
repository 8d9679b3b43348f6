package kv.admin.bulk;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import kv.admin.frame.Blob;
import kv.client.keys.KeyOutcomeCounts;

/// Counts the keys of a bulk change by their outcome, and keeps the first names for each outcome.
/// Used by one thread.
///
/// @param <E> the possible outcomes for a key
final class OutcomeGroups<E extends Enum<E> & KeyOutcomeCounts.Worded> {
    private static final int MAX_NAMED_KEYS = 100;

    private final KeyOutcomeCounts<E> counts = new KeyOutcomeCounts<>();
    private final Map<E, List<Blob>> namedKeys = new TreeMap<>();

    /// The keys with the same outcome.
    ///
    /// @param first the names of the first of these keys
    record OutcomeGroup(String outcome, long keys, List<Blob> first) {
    }

    void add(E outcome, ByteString key) {
        if (counts.add(outcome) <= MAX_NAMED_KEYS) {
            namedKeys.computeIfAbsent(outcome, absent -> new ArrayList<>()).add(Blob.of(key));
        }
    }

    /// Counts keys whose names are unknown, and lists where they begin.
    void addUnlisted(E outcome, ByteString start, long keyCount) {
        add(outcome, start);
        LongStream.range(1, keyCount).forEach(unnamed -> counts.add(outcome));
    }

    KeyOutcomeCounts<E> counts() {
        return counts;
    }

    List<OutcomeGroup> list() {
        return namedKeys.keySet().stream().map(outcome -> new OutcomeGroup(
                outcome.name().toLowerCase(Locale.ROOT), counts.count(outcome),
                namedKeys.get(outcome))).toList();
    }
}
