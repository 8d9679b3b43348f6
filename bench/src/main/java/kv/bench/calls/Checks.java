package kv.bench.calls;

import java.util.List;
import kv.api.pb.mvccpb.KeyValue;

/// Keeps a wrong or empty response from passing as a fast one.
final class Checks {

    private Checks() {
    }

    static void require(boolean holds, String expected) {
        if (!holds) {
            throw new IllegalStateException("the response lacks " + expected);
        }
    }

    static void requireCount(long expected, long found, String what) {
        if (found != expected) {
            throw new IllegalStateException(
                    "the response has " + found + " " + what + " instead of " + expected);
        }
    }

    /// Requires so many keys from `first` on, and the right values at both ends.
    static void requireKeys(List<KeyValue> found, KeySet keys, int first, int count) {
        requireCount(count, found.size(), "keys");
        require(found.getFirst().getValue().equals(keys.value(first))
                && found.getLast().getValue().equals(keys.value(first + count - 1)), "a value");
    }

    static int occurrences(String text, String part) {
        int count = 0;
        for (int at = text.indexOf(part); at >= 0; at = text.indexOf(part, at + part.length())) {
            count++;
        }
        return count;
    }
}
