package kv.client.safety;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import kv.api.report.IntegrityReport;
import kv.api.report.KeyDifference;
import kv.client.cluster.Topic;
import kv.client.cluster.Verdict;

/// Joins the members' reports of different live keys into one verdict. Stateless.
final class KeyDifferenceVerdict {

    private static final String ADVICE = "Copy the data directories of all members before you"
            + " replace any: after a restore, the majority may have the wrong data. See Members"
            + " differ in docs/recovery.md.";

    private KeyDifferenceVerdict() {
    }

    /// Returns no verdict if no member reports a difference.
    static Optional<Verdict> of(List<IntegrityReport> reports) {
        List<KeyDifference> differences = new ArrayList<>();
        for (IntegrityReport report : reports) {
            differences.addAll(report.keyDifferences());
        }
        if (differences.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Verdict(Verdict.Level.CONCERN, "The members have different data: "
                + describePairs(differences) + ". " + describeSides(differences.getFirst()),
                ADVICE, List.of(), Topic.DIFFERENT_DATA));
    }

    /// Names each pair once, although both of its members report the pair. The member that differs
    /// from the most members comes first, which keeps the text short.
    private static String describePairs(List<KeyDifference> differences) {
        Map<String, Set<String>> othersByMember = new TreeMap<>();
        for (KeyDifference difference : differences) {
            String local = difference.local().member();
            String remote = difference.remote().member();
            othersByMember.computeIfAbsent(local, absent -> new TreeSet<>()).add(remote);
            othersByMember.computeIfAbsent(remote, absent -> new TreeSet<>()).add(local);
        }
        List<String> clauses = new ArrayList<>();
        while (!othersByMember.isEmpty()) {
            String member = Collections.max(othersByMember.keySet(),
                    Comparator.comparingInt(name -> othersByMember.get(name).size()));
            clauses.add(
                    member + " differs from " + String.join(", ", othersByMember.remove(member)));
            othersByMember.values().forEach(others -> others.remove(member));
            othersByMember.values().removeIf(Set::isEmpty);
        }
        return String.join("; ", clauses);
    }

    private static String describeSides(KeyDifference difference) {
        String local = describeState(difference.local());
        String remote = describeState(difference.remote());
        String start = "After log entry " + difference.index() + ", " + difference.local().member();
        if (local.equals(remote)) {
            return start + " and " + difference.remote().member() + " both had " + local
                    + ", but with different contents.";
        }
        return start + " had " + local + ", and " + difference.remote().member() + " had " + remote
                + ".";
    }

    private static String describeState(KeyDifference.Side side) {
        return side.keyCount() + (side.keyCount() == 1 ? " key" : " keys") + " at revision "
                + side.revision();
    }
}
