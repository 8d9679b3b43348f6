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
final class SlowRequestGroups {
    static final int MAX_GROUPS = 256;
    private static final long RETENTION_MS = TimeUnit.HOURS.toMillis(1);

    private final Clock clock;
    private final long thresholdNs;
    /// The groups in the order of their latest requests, so that the least recently used one is
    /// evicted.
    private final SequencedMap<GroupKey, Group> groups = new LinkedHashMap<>();
    private long droppedRequestCount;

    /// The key of a group. `equals` and `hashCode` are written by hand, because a record's
    /// generated ones are slow until they are compiled, and they first run on the event loop of an
    /// overloaded member.
    private record GroupKey(String method, String prefix, String user, String address) {
        @Override
        public boolean equals(Object other) {
            return other instanceof GroupKey name && method.equals(name.method)
                    && prefix.equals(name.prefix) && user.equals(name.user)
                    && address.equals(name.address);
        }

        @Override
        public int hashCode() {
            return Objects.hash(method, prefix, user, address);
        }
    }

    private static final class Group {
        private final long[] stageNs = new long[CallStage.values().length];
        private long count;
        private long longestNs;
        private long latestMs;
    }

    SlowRequestGroups(Clock clock, long thresholdNs) {
        this.clock = clock;
        this.thresholdNs = thresholdNs;
    }

    long thresholdNs() {
        return thresholdNs;
    }

    synchronized void add(TrafficSource source, String method, StageTimes stages) {
        var name = new GroupKey(method, KeyText.of(source.prefix()), source.user(),
                TrafficSource.host(source.peer()));
        expire();
        Group group = groups.containsKey(name) ? groups.get(name) : new Group();
        groups.putLast(name, group);
        if (groups.size() > MAX_GROUPS) {
            droppedRequestCount += groups.pollFirstEntry().getValue().count;
        }
        group.count++;
        group.longestNs = Math.max(group.longestNs, stages.totalNs());
        group.latestMs = clock.unixMs();
        for (CallStage stage : CallStage.values()) {
            group.stageNs[stage.ordinal()] += stages.spentNs(stage);
        }
    }

    private void expire() {
        long oldestMs = clock.unixMs() - RETENTION_MS;
        while (!groups.isEmpty() && groups.firstEntry().getValue().latestMs < oldestMs) {
            groups.pollFirstEntry();
        }
        if (groups.isEmpty()) {
            droppedRequestCount = 0;
        }
    }

    synchronized SlowRequestsReport report() {
        expire();
        return new SlowRequestsReport(thresholdNs, droppedRequestCount, groups.entrySet().stream()
                .map(entry -> report(entry.getKey(), entry.getValue())).toList());
    }

    private static SlowRequestsReport.Group report(GroupKey name, Group group) {
        Map<String, Long> stagesNs = new LinkedHashMap<>();
        for (CallStage stage : CallStage.values()) {
            stagesNs.put(stage.name().toLowerCase(Locale.ROOT), group.stageNs[stage.ordinal()]);
        }
        return new SlowRequestsReport.Group(RequestText.method(name.method()), name.prefix(),
                name.user(), name.address(), group.count, group.longestNs,
                Instant.ofEpochMilli(group.latestMs).toString(), stagesNs);
    }
}
