package kv.admin.overview;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kv.client.cluster.MemberView;
import kv.client.metrics.Scrape;
import org.junit.jupiter.api.Test;

class ClusterHourTest {

    private static final List<MemberView> MEMBERS = List.of(member(1), member(2));

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final ClusterHour hour = new ClusterHour(() -> now);

    private static MemberView member(long id) {
        return new MemberView(id, "m" + id, false, List.of(), Optional.empty(), Optional.empty());
    }

    private static Scrape reads(int count) {
        return Scrape.of("grpc_server_started_total{grpc_method=\"Range\","
                + "grpc_service=\"etcdserverpb.KV\"} " + count + "\n");
    }

    @Test
    void hasALineForEachMemberWithGapsWhereItWasSilent() {
        hour.onVisit(MEMBERS);
        hour.add(Map.of(1L, reads(0), 2L, reads(0)), 1, 0);
        hour.add(Map.of(1L, reads(15), 2L, reads(4_000)), 1, 5);
        hour.add(Map.of(1L, reads(15)), 1, 5);
        assertEquals(List.of(List.of(Optional.of(1.0), Optional.of(0.0)),
                List.of(Optional.of(400.0), Optional.empty())),
                hour.charts().members().stream().map(line -> line.charts().requests()).toList());
        assertEquals(List.of(1.0, 0.0), hour.localRequestRates());
    }

    @Test
    void asksOtherMembersOnlyForAnHourAfterAVisit() {
        assertEquals(List.of(), hour.membersToScrape(1));
        hour.onVisit(MEMBERS);
        now = now.plus(Duration.ofMinutes(59));
        assertEquals(List.of(member(2)), hour.membersToScrape(1));
        now = now.plus(Duration.ofMinutes(2));
        assertEquals(List.of(), hour.membersToScrape(1));
    }
}
