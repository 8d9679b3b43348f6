package kv.client.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

class ScrapeTest {

    private static final Scrape SCRAPE = Scrape.of("""
            # HELP up A help text with a number 5
            # TYPE up gauge
            up 1
            calls{method="Put",code="OK"} 3
            calls{method="Put",code="Unknown"} 1
            calls{method="Range \\"all\\"",code="OK"} 5
            missing NaN
            took_bucket{le="0.001"} 50
            took_bucket{le="0.01"} 90
            took_bucket{le="+Inf"} 100
            took_sum 1.5
            took_count 100
            """);

    @Test
    void readsValuesByNameAndLabel() {
        assertEquals(OptionalDouble.of(1), SCRAPE.value("up"));
        assertEquals(OptionalDouble.of(9), SCRAPE.value("calls"));
        assertEquals(OptionalDouble.empty(), SCRAPE.value("missing"));
        assertEquals(Map.of("Put", 4.0, "Range \"all\"", 5.0),
                SCRAPE.by("method", "calls", unused -> true));
        assertEquals(Map.of("Put", 1.0),
                SCRAPE.by("method", "calls", labels -> labels.get("code").equals("Unknown")));
    }

    @Test
    void interpolatesQuantiles() {
        Buckets took = SCRAPE.histogram("took");
        assertEquals(100, took.total());
        assertEquals(0.0005, took.quantile(0.25).orElseThrow(), 1e-9);
        assertEquals(0.001 + 0.009 * 10 / 40, took.quantile(0.6).orElseThrow(), 1e-9);
        assertEquals(0.01, took.quantile(0.99).orElseThrow(), 1e-9);
        assertEquals(0.015, took.mean().orElseThrow(), 1e-9);
        assertTrue(SCRAPE.histogram("other").quantile(0.5).isEmpty());
    }

    @Test
    void comparesTwoReadings() {
        Buckets took = SCRAPE.histogram("took");
        Buckets later = Scrape.of("""
                took_bucket{le="0.001"} 50
                took_bucket{le="0.01"} 100
                took_bucket{le="+Inf"} 110
                took_sum 1.6
                """).histogram("took");
        assertEquals(10, later.since(took).total());
        assertEquals(0.0055, later.since(took).quantile(0.5).orElseThrow(), 1e-9);
        assertEquals(took, took.since(later), "the process has restarted");
        assertTrue(took.since(took).mean().isEmpty());
    }
}
