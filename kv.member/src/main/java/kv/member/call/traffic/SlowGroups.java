package kv.member.call.traffic;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import kv.api.report.SlowRequestsReport;
import kv.member.log.KeyText;
import kv.member.log.RequestText;
import kv.member.loop.Clock;

/// Slow requests, grouped by method, prefix, user and address. A group expires an hour after its
/// latest request. Any thread; fast requests never take the lock.
final class SlowGroups {
    static final int MAX_GROUPS = 256;
    private static final long KEPT_MS = TimeUnit.HOURS.toMillis(1);

    private final Clock clock;
    private final long limitNs;
    /// The groups in the order of their latest requests, so that the least recently used one is
    /// evicted.
    private final SequencedMap<Name, Group> groups = new LinkedHashMap<>();
    private long dropped;

    /// The key of a group. `equals` and `hashCode` are written by hand, because a record's
    /// generated ones are slow until they are compiled, and they first run on the event loop of an
    /// overloaded member.
    private record Name(String method, String prefix, String user, String address) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Name name && method.equals(name.method)
                    && prefix.equals(name.prefix) && user.equals(name.user)
                    && address.equals(name.address);
        }

        @Override
        public int hashCode() {
            return Objects.hash(method, prefix, user, address);
        }
    }

    private static final class Group {
        private final long[] stageNs = new long[Stage.values().length];
        private long count;
        private long longestNs;
        private long latestMs;
    }

    SlowGroups(Clock clock, long limitNs) {
        this.clock = clock;
        this.limitNs = limitNs;
    }

    long limitNs() {
        return limitNs;
    }

    synchronized void add(Source source, String method, StageTimes stages) {
        var name = new Name(
                method, KeyText.of(source.prefix()), source.user(), Source.host(source.peer()));
        expire();
        Group group = groups.containsKey(name) ? groups.get(name) : new Group();
        groups.putLast(name, group);
        if (groups.size() > MAX_GROUPS) {
            dropped += groups.pollFirstEntry().getValue().count;
        }
        group.count++;
        group.longestNs = Math.max(group.longestNs, stages.totalNs());
        group.latestMs = clock.unixMs();
        for (Stage stage : Stage.values()) {
            group.stageNs[stage.ordinal()] += stages.spentNs(stage);
        }
    }

    private void expire() {
        long oldestMs = clock.unixMs() - KEPT_MS;
        while (!groups.isEmpty() && groups.firstEntry().getValue().latestMs < oldestMs) {
            groups.pollFirstEntry();
        }
        if (groups.isEmpty()) {
            dropped = 0;
        }
    }

    synchronized SlowRequestsReport report() {
        expire();
        return new SlowRequestsReport(limitNs, dropped, groups.entrySet().stream()
                .map(entry -> report(entry.getKey(), entry.getValue())).toList());
    }

    private static SlowRequestsReport.Group report(Name name, Group group) {
        Map<String, Long> stagesNs = new LinkedHashMap<>();
        for (Stage stage : Stage.values()) {
            stagesNs.put(stage.name().toLowerCase(Locale.ROOT), group.stageNs[stage.ordinal()]);
        }
        return new SlowRequestsReport.Group(RequestText.method(name.method()), name.prefix(),
                name.user(), name.address(), group.count, group.longestNs,
                Instant.ofEpochMilli(group.latestMs).toString(), stagesNs);
    }
}
