package kv.integration.recipes;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/// Compares what the users of the recipes have seen with the cluster's own history. It uses nothing
/// of `kv.recipes`. Thread-safe.
///
/// - A write to `data/NAME` names a key, which must then be the oldest of the queue `NAME/`.
/// - No two users believe at once that they hold a name, and later ones have higher tokens. That
///   cannot be asked of a user whose lease was revoked, or who held during a restore.
/// - A view of a cache has the keys that the cluster had at its revision.
/// - An update is in the history once if it has succeeded, never if it has timed out, and otherwise
///   at most once.
final class RecipeJudge {

    static final String DATA = "data/";
    static final String CACHED = "config/";
    static final String COUNTER = CACHED + "counter";

    private final NavigableMap<String, Entry> keys = new TreeMap<>();
    private final NavigableMap<Long, Map<String, String>> cachedByRevision = new TreeMap<>();
    private final Map<String, Integer> writes = new TreeMap<>();
    private final Set<String> appliedUpdates = new HashSet<>();
    private final Map<String, Boolean> reportedUpdates = new TreeMap<>();
    private final Map<Long, Set<Map<String, String>>> views = new TreeMap<>();
    private final List<Tenure> tenures = new ArrayList<>();
    private final Set<Long> revokedLeases = new HashSet<>();
    private final List<Long> restoreTimesNs = new ArrayList<>();
    private final List<String> findings = new ArrayList<>();

    record Entry(String value, long createRevision) {
    }

    /// A time in which a user certainly believed that it held a name.
    record Tenure(String name, long token, long leaseId, long fromNs, long toNs) {
    }

    /// Begins a history with the keys of a new or restored cluster.
    synchronized void onStart(long revision, Map<String, Entry> all) {
        keys.clear();
        keys.putAll(all);
        cachedByRevision.put(revision, valuesUnder(CACHED));
        restoreTimesNs.add(System.nanoTime());
    }

    /// @param entry null for a deletion
    synchronized void onEvent(long revision, String key, Entry entry) {
        if (entry != null && key.startsWith(DATA)) {
            checkWriter(revision, key.substring(DATA.length()), entry.value());
        } else if (entry != null && key.equals(COUNTER)) {
            checkUpdate(entry.value());
        }
        keys.compute(key, (_, _) -> entry);
        if (key.startsWith(CACHED)) {
            cachedByRevision.put(revision, valuesUnder(CACHED));
        }
    }

    private void checkWriter(long revision, String name, String writer) {
        writes.merge(name, 1, Integer::sum);
        String oldest = under(name + "/").entrySet().stream()
                .min(Comparator.comparingLong(each -> each.getValue().createRevision()))
                .map(each -> each.getKey() + " " + each.getValue().createRevision())
                .orElse("nobody");
        if (!oldest.equals(writer)) {
            findings.add("unfenced write: " + writer + " at " + revision + ", while " + oldest
                    + " held");
        }
    }

    /// A value is a count and the name of an update.
    private void checkUpdate(String value) {
        String before = keys.getOrDefault(COUNTER, new Entry("0", 0)).value();
        String[] words = value.split(" ");
        if (!appliedUpdates.add(words[1])) {
            findings.add("update applied twice: " + value);
        }
        if (Long.parseLong(words[0]) != Long.parseLong(before.split(" ")[0]) + 1) {
            findings.add("update lost: " + value + " follows " + before);
        }
    }

    private Map<String, Entry> under(String prefix) {
        return keys.subMap(prefix, prefix + Character.MAX_VALUE);
    }

    synchronized Map<String, String> valuesUnder(String prefix) {
        Map<String, String> values = new TreeMap<>();
        under(prefix).forEach((key, entry) -> values.put(key, entry.value()));
        return values;
    }

    /// The number of fenced writes so far, for each name.
    synchronized Map<String, Integer> writes() {
        return new TreeMap<>(writes);
    }

    synchronized void onTenure(Tenure tenure) {
        tenures.add(tenure);
    }

    synchronized void onRevocation(long leaseId) {
        revokedLeases.add(leaseId);
    }

    synchronized void onView(long revision, Map<String, String> values) {
        views.computeIfAbsent(revision, _ -> new HashSet<>()).add(values);
    }

    synchronized void onUpdate(String name, boolean isApplied) {
        reportedUpdates.put(name, isApplied);
    }

    synchronized void add(String finding) {
        findings.add(finding);
    }

    /// Judges the whole run. The history must be complete.
    synchronized List<String> verdict() {
        views.forEach((revision, seen) -> {
            if (!seen.equals(Set.of(cachedByRevision.floorEntry(revision).getValue()))) {
                findings.add("wrong view: " + seen + " at " + revision);
            }
        });
        reportedUpdates.forEach((name, isApplied) -> {
            if (isApplied != appliedUpdates.contains(name)) {
                findings.add("wrong report: the update " + name + " as applied: " + isApplied);
            }
        });
        Map<String, Tenure> last = new TreeMap<>();
        tenures.stream().filter(this::wasLeftAlone).sorted(Comparator.comparingLong(Tenure::fromNs))
                .forEach(tenure -> {
                    Tenure before = last.put(tenure.name(), tenure);
                    if (before != null && (before.toNs() - tenure.fromNs() > 0
                            || before.token() >= tenure.token())) {
                        findings.add("two holders: " + before + " and " + tenure);
                    }
                });
        return List.copyOf(findings);
    }

    private boolean wasLeftAlone(Tenure tenure) {
        return !revokedLeases.contains(tenure.leaseId()) && restoreTimesNs.stream()
                .noneMatch(atNs -> atNs - tenure.fromNs() > 0 && tenure.toNs() - atNs > 0);
    }

    @Override
    public synchronized String toString() {
        return "%d holds, fenced writes %s, %d updates, %d views"
                .formatted(tenures.size(), writes, appliedUpdates.size(), views.size());
    }
}
