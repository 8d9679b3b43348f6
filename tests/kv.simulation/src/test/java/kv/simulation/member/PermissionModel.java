package kv.simulation.member;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import kv.api.pb.authpb.Permission;

/// What one user may do with keys, by the manual's rules and with none of the member's code.
///
/// All ranges begin and end at a letter. So a range is a set of few samples: each letter, and one
/// key between it and the next.
final class PermissionModel {

    static final List<String> LETTERS = List.of("a", "b", "c", "d", "e");
    /// As the end of a range: all keys from its start on.
    static final String NO_END = "\0";

    private final Set<String> readable = new TreeSet<>();
    private final Set<String> writable = new TreeSet<>();

    /// @param end empty for a single key
    record Keys(String first, String end) {

        static Keys only(String key) {
            return new Keys(key, "");
        }

        /// Stands for any keys between a letter and the next.
        static Keys under(String letter) {
            return only(letter + "/");
        }

        private List<String> samples() {
            return end.isEmpty() ? List.of(first) : LETTERS.stream()
                    .filter(letter -> letter.compareTo(first) >= 0)
                    .filter(letter -> end.equals(NO_END) || letter.compareTo(end) < 0)
                    .flatMap(letter -> Stream.of(letter, letter + "/")).toList();
        }
    }

    void grant(Permission.Type type, Keys keys) {
        if (type != Permission.Type.WRITE) {
            readable.addAll(keys.samples());
        }
        if (type != Permission.Type.READ) {
            writable.addAll(keys.samples());
        }
    }

    boolean mayRead(Keys keys) {
        return readable.containsAll(keys.samples());
    }

    boolean mayWrite(Keys keys) {
        return writable.containsAll(keys.samples());
    }

    @Override
    public String toString() {
        return "may read " + readable + " and write " + writable;
    }
}
