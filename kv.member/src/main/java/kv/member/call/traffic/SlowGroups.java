package kv.member.call.traffic;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import kv.member.log.KeyText;
import kv.member.log.RequestText;
import kv.member.loop.Clock;

/// Slow requests, grouped by method, prefix, user and address. A group ends an hour after its
/// latest request. Any thread; other requests never take the lock.
final class SlowGroups {
    static final int MAX_GROUPS = 256;
    private static final long KEPT_MS = TimeUnit.HOURS.toMillis(1);

    private final Clock clock;
    private final long limitNs;
    /// The group with the latest request is last, so the longest unused one makes room.
    private final SequencedMap<Name, Group> groups = new LinkedHashMap<>();
    private long dropped;

    /// The generated methods of a record are slow until they are compiled, and these first run on
    /// the event loop of an overloaded member.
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

    synchronized JsonObject json() {
        expire();
        var list = new JsonArray();
        groups.forEach((name, group) -> list.add(json(name, group)));
        var json = new JsonObject();
        json.addProperty("limit_ns", limitNs);
        json.addProperty("dropped", dropped);
        json.add("groups", list);
        return json;
    }

    private static JsonObject json(Name name, Group group) {
        var stages = new JsonObject();
        for (Stage stage : Stage.values()) {
            stages.addProperty(
                    stage.name().toLowerCase(Locale.ROOT), group.stageNs[stage.ordinal()]);
        }
        var json = new JsonObject();
        json.addProperty("call", RequestText.method(name.method()));
        json.addProperty("prefix", name.prefix());
        json.addProperty("user", name.user());
        json.addProperty("address", name.address());
        json.addProperty("count", group.count);
        json.addProperty("longest_ns", group.longestNs);
        json.addProperty("latest", Instant.ofEpochMilli(group.latestMs).toString());
        json.add("stages_ns", stages);
        return json;
    }
}
