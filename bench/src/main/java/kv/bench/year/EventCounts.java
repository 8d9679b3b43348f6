package kv.bench.year;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;

/// Counts the events of a run, and converts the counts into real time.
final class EventCounts {

    private static final double MINUTES_PER_DAY = 24 * 60;
    private static final double DAYS_PER_YEAR = 365;

    /// An event, with its interval in a real cluster. The intervals of syncs and snapshots are
    /// kvd's defaults, and that of compactions is Kubernetes' default. The others are assumptions.
    enum Kind {
        SYNC("syncs of the storage engine", "a minute", Duration.ofMinutes(1)),
        COMPACTION("compactions", "5 minutes", Duration.ofMinutes(5)),
        JOB("jobs with a lease and a watcher", "a minute", Duration.ofMinutes(1)),
        TENANT("users, roles and connections", "6 hours", Duration.ofHours(6)),
        BACKUP_SNAPSHOT("backup rounds with a snapshot", "a day", Duration.ofDays(1)),
        CERTIFICATE("certificate reloads", "a day", Duration.ofDays(1)),
        ELECTION("elections", "a week", Duration.ofDays(7)),
        CRASH("crashes of the leader", "a month", Duration.ofDays(30)),
        REPLACEMENT("replaced members", "a month", Duration.ofDays(30));

        private final String title;
        private final String intervalText;
        private final Duration interval;

        Kind(String title, String intervalText, Duration interval) {
            this.title = title;
            this.intervalText = intervalText;
            this.interval = interval;
        }
    }

    private final Map<Kind, Long> counts = new EnumMap<>(Kind.class);

    void add(Kind kind, long count) {
        counts.merge(kind, count, Long::sum);
    }

    void clear() {
        counts.clear();
    }

    /// The years in which a real cluster has as many events of this kind.
    double realYears(Kind kind) {
        return realDays(kind) / DAYS_PER_YEAR;
    }

    private double realDays(Kind kind) {
        return counts.get(kind) * kind.interval.toMinutes() / MINUTES_PER_DAY;
    }

    void print(PrintWriter out) {
        out.printf("%n%-34s %8s %12s %10s%n", "after the warm-up", "count", "one in", "real days");
        counts.forEach((kind, count) -> out.printf(Locale.ROOT, "%-34s %,8d %12s %,10.1f%n",
                kind.title, count, kind.intervalText, realDays(kind)));
    }
}
