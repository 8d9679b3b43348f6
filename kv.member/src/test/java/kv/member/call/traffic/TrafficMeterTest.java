package kv.member.call.traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kv.api.report.ReportJson;
import kv.api.report.SlowRequestsReport;
import kv.member.loop.Clock;
import org.junit.jupiter.api.Test;

class TrafficMeterTest implements Clock {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);

    private long nowNs = Long.MAX_VALUE - 15 * SECOND_NS;
    private final TrafficMeter traffic = new TrafficMeter(this, 2, SECOND_NS);

    @Override
    public long nowNs() {
        return nowNs;
    }

    @Override
    public long unixMs() {
        return TimeUnit.NANOSECONDS.toMillis(nowNs - Long.MAX_VALUE);
    }

    private static TrafficSource source(String user, String peer, String key) {
        return TrafficSource.ofKey(user, peer, ByteString.copyFromUtf8(key));
    }

    private JsonObject table(String name) {
        return ReportJson.tree(traffic.clientsReport(new TrafficCounts()))
                .getAsJsonObject("requests").getAsJsonObject(name);
    }

    private Map<String, Long> counts(String table, String field) {
        return table(table).getAsJsonArray("rows").asList().stream()
                .map(JsonElement::getAsJsonObject).collect(Collectors.toMap(
                        row -> row.get(field).getAsString(), row -> row.get("count").getAsLong()));
    }

    private void count(TrafficSource source) {
        traffic.shard().countMessages(source, 1, 0, 0, false);
    }

    @Test
    void groupsByHostAndByTheFirstTwoFolders() {
        count(source("", "10.0.0.1:1", "/registry/pods/a/b"));
        count(source("", "10.0.0.1:22", "/registry/pods/"));
        count(source("", "[::1]:3", "/app/key"));
        count(source("", "/run/kvd.sock2", "flat\n"));
        count(source("", "", "x".repeat(1_000)));
        count(source("", "", ""));
        assertEquals(Map.of("10.0.0.1", 2L, "[::1]", 1L, "/run/kvd.sock2", 1L, "", 2L),
                counts("addresses", "address"));
        assertEquals(Map.of("/registry/pods/", 2L, "/app/", 1L, "flat\\x0a", 1L,
                "x".repeat(64), 1L), counts("prefixes", "prefix"));
        assertEquals(0, table("prefixes").get("error").getAsLong());
    }

    @Test
    void keepsItsStatedErrorAmongVeryManyNames() {
        var random = new Random(1);
        Map<String, Long> exact = new HashMap<>();
        int total = 100_000;
        for (int i = 0; i < total; i++) {
            String user = "u" + random.nextInt(i % 4 == 0 ? 5 : i % 4 == 1 ? 200 : 1_000_000);
            exact.merge(user, 1L, Long::sum);
            count(source(user, "a:1", "/a/"));
            nowNs += 15 * SECOND_NS / total; // two periods, whose tables are merged
        }
        Map<String, Long> counted = counts("users", "user");
        long error = table("users").get("error").getAsLong();
        assertTrue(error > 0 && error <= total / 64, "error " + error);
        assertTrue(counted.size() <= HeavyHitters.CAPACITY);
        exact.forEach((user, count) -> {
            long missing = count - counted.getOrDefault(user, 0L);
            assertTrue(missing >= 0 && missing <= error, user + " lacks " + missing);
        });
        assertEquals(Map.of("a", (long) total), counts("addresses", "address"));
    }

    @Test
    void aFewLargeResponsesOutweighManySmallRequests() {
        traffic.shard().countMessages(source("large", "a:1", ""), 1, 0, 100 << 20, false);
        IntStream.range(0, 10_000).forEach(i -> count(source("u" + i, "a:1", "")));
        assertEquals(1, counts("users", "user").get("large"));
    }

    @Test
    void forgetsRequestsAfterTwoPeriods() {
        count(source("early", "a:1", ""));
        nowNs += 19 * SECOND_NS;
        count(source("late", "a:1", ""));
        assertEquals(Map.of("early", 1L, "late", 1L), counts("users", "user"));
        assertEquals(19 * SECOND_NS, traffic.clientsReport(new TrafficCounts()).periodNs());
        nowNs += 2 * SECOND_NS;
        assertEquals(Map.of("late", 1L), counts("users", "user"));
        count(source("last", "a:1", ""));
        nowNs += 30 * SECOND_NS;
        assertEquals(Map.of(), counts("users", "user"));
    }

    private void call(String method, String key, CallStage stage, long tookNs) {
        var stages = new StageTimes(this);
        stages.enter(stage);
        nowNs += tookNs;
        stages.enter(CallStage.SENDING);
        traffic.shard().countCall(source("u", "a:1", key), method, 0, 0, false, stages);
    }

    @Test
    void groupsSlowRequestsButNoWaitsForLocks() {
        call("etcdserverpb.KV/Put", "/a/1", CallStage.CONSENSUS, 2 * SECOND_NS);
        call("etcdserverpb.KV/Put", "/a/2", CallStage.APPLY, 3 * SECOND_NS);
        call("etcdserverpb.KV/Put", "/a/3", CallStage.APPLY, SECOND_NS);
        call("v3lockpb.Lock/Lock", "/a/4", CallStage.READ, 9 * SECOND_NS);
        assertEquals(1, traffic.slowRequestsReport().groups().size());
        SlowRequestsReport.Group group = traffic.slowRequestsReport().groups().getFirst();
        assertEquals("{waiting=0, consensus=2000000000, apply=3000000000, read=0, sending=0}",
                group.stagesNs().toString());
        assertEquals(3 * SECOND_NS, group.longestNs());
    }

    @Test
    void keepsTheLatestSlowGroupsForAnHour() {
        IntStream.range(0, SlowRequestGroups.MAX_GROUPS + 3)
                .forEach(i -> call("etcdserverpb.KV/Put", "k" + i, CallStage.READ, 2 * SECOND_NS));
        assertEquals(SlowRequestGroups.MAX_GROUPS, traffic.slowRequestsReport().groups().size());
        assertEquals(3, traffic.slowRequestsReport().dropped());
        nowNs += 3_601 * SECOND_NS;
        assertEquals(0, traffic.slowRequestsReport().groups().size());
    }
}
