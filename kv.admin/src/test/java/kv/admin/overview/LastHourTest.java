package kv.admin.overview;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import kv.client.metrics.Scrape;
import org.junit.jupiter.api.Test;

class LastHourTest {

    private static final Optional<Double> UNKNOWN = Optional.empty();

    private static Scrape scrape(int puts, double seconds, int changes) {
        return Scrape.of("""
                grpc_server_started_total{grpc_method="Put",grpc_service="etcdserverpb.KV"} %d
                etcd_server_request_duration_seconds_bucket{type="Put",le="0.1"} %d
                etcd_server_request_duration_seconds_bucket{type="Put",le="+Inf"} %d
                etcd_server_request_duration_seconds_sum{type="Put"} %s
                etcd_mvcc_db_total_size_in_bytes 4096
                etcd_server_leader_changes_seen_total %d
                """.formatted(puts, puts, puts, seconds, changes));
    }

    private static LastHour.Charts charts(Scrape... readings) {
        var hour = new LastHour();
        List.of(readings).forEach(reading -> hour.add(reading, 0));
        return hour.charts();
    }

    @Test
    void comparesConsecutiveReadings() {
        LastHour.Charts charts = charts(scrape(100, 1, 1), scrape(200, 3, 1), scrape(200, 3, 2));
        assertEquals(List.of(Optional.of(10.0), Optional.of(0.0)), charts.requests());
        assertEquals(List.of(Optional.of(20.0), UNKNOWN), charts.putMillis());
        assertEquals(List.of(UNKNOWN, UNKNOWN), charts.getMillis());
        assertEquals(List.of(Optional.of(4096.0), Optional.of(4096.0)), charts.bytes());
        assertEquals(List.of(Optional.of(0.0), Optional.of(1.0)), charts.leaderChanges());
    }

    /// Otherwise the next rate would include all requests since the start of the server.
    @Test
    void missingMetricsCauseNoPeak() {
        Scrape none = Scrape.of("");
        assertEquals(List.of(Optional.of(10.0), UNKNOWN, UNKNOWN, Optional.of(10.0)), charts(
                scrape(1000, 1, 0), scrape(1100, 1, 0), none, scrape(1300, 1, 0),
                scrape(1400, 1, 0)).requests());
    }

    @Test
    void aRestartOfTheServerCausesNoValue() {
        assertEquals(List.of(UNKNOWN),
                charts(scrape(1000, 1, 0), scrape(5, 1, 0)).requests());
    }
}
