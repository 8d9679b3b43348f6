package kv.house;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Checks sizes against the limit of one rule. Used by one test.
///
/// `ratchet.txt` has exceptions for code that exceeded a limit when the limit was introduced. Such
/// code may not grow, and when it shrinks, its exception must shrink too.
final class Ratchet {

    private static final Set<String> RULES = Set.of(
            "columns", "cycles", "fields", "file", "method", "nesting", "parameters", "types");

    private final Findings findings;
    private final Map<String, Integer> allowed = new TreeMap<>();
    /// The sizes above the ordinary limit. Overloaded methods share a place; the largest counts.
    private final Map<String, Integer> needed = new TreeMap<>();

    /// @param rule the first word of the rule's lines in `ratchet.txt`
    /// @param explanation the rule, its reason and what to do instead
    Ratchet(String rule, String explanation) {
        this(rule, explanation, Repository.lines(Repository.resource("ratchet.txt")));
    }

    Ratchet(String rule, String explanation, List<String> lines) {
        findings = new Findings(explanation);
        for (String line : lines) {
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            String[] words = line.split(" ");
            if (words.length != 3 || !RULES.contains(words[0])) {
                throw new IllegalArgumentException("ratchet.txt: not rule, place, size: " + line);
            }
            if (words[0].equals(rule)) {
                allowed.put(words[1], Integer.parseInt(words[2]));
            }
        }
    }

    void check(String place, int size, int ordinary) {
        check(place, size, ordinary, "");
    }

    /// @param detail appended to the report of a violation
    void check(String place, int size, int ordinary, String detail) {
        if (size > ordinary) {
            needed.merge(place, size, Math::max);
            int limit = Math.max(ordinary, allowed.getOrDefault(place, 0));
            findings.addIf(size > limit, place + ": " + size + " > " + limit + detail);
        }
    }

    /// Fails with all violations, and with the exceptions that are larger than the checks needed.
    void assertMet() {
        allowed.forEach((place, size) -> {
            if (!needed.containsKey(place)) {
                findings.add(place + ": needs no exception; delete its line in ratchet.txt");
            } else if (needed.get(place) < size) {
                findings.add(place + ": has shrunk; write " + needed.get(place)
                        + " in ratchet.txt");
            }
        });
        findings.assertNone();
    }
}
