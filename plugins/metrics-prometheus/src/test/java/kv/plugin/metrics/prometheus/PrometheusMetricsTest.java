package kv.plugin.metrics.prometheus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.prometheus.client.Collector;
import io.prometheus.client.CollectorRegistry;
import io.prometheus.client.CounterMetricFamily;
import io.prometheus.client.SummaryMetricFamily;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kv.tck.http.TestExchange;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class PrometheusMetricsTest {

    private final CollectorRegistry library = new CollectorRegistry(true);
    private final PrometheusRegistry registry = new PrometheusRegistry(library);
    private final Exposition exposition = new Exposition(registry, List.of());

    private String text() {
        return new String(exposition.text(), StandardCharsets.UTF_8);
    }

    @Nested
    class Text {

        @Test
        void keepsEachCountersNameAsItWasBound() {
            registry.counter("a_total", "With.", Map.of()).add(2);
            registry.counter("b_success", "Without.", Map.of()).increment();
            assertEquals("""
                    # HELP a_total With.
                    # TYPE a_total counter
                    a_total 2
                    # HELP b_success Without.
                    # TYPE b_success counter
                    b_success 1
                    """, text());
        }

        @Test
        void keepsTotalInTheNameOfAGauge() {
            registry.gauge("written_total", "Bytes.", Map.of()).set(1_048_576);
            assertEquals("""
                    # HELP written_total Bytes.
                    # TYPE written_total gauge
                    written_total 1.048576e+06
                    """, text());
        }

        @Test
        void showsABoundCounterBeforeItsFirstUse() {
            registry.counter("a_total", "A.", Map.of("code", "200"));
            assertTrue(text().endsWith("a_total{code=\"200\"} 0\n"));
        }

        @Test
        void showsEachChangeBetweenScrapes() {
            var histogram = registry.histogram("h", "H.", Map.of(), 1);
            histogram.observe(2);
            String first = text();
            assertEquals(first, text());
            histogram.observe(0);
            assertTrue(text().endsWith("""
                    h_bucket{le="1"} 1
                    h_bucket{le="+Inf"} 2
                    h_count 2
                    h_sum 2
                    """));
        }

        @Test
        void writesBucketsAsGoDoes() {
            registry.histogram("h", "H.", Map.of(), 0.001, 1, 1_048_576).observe(0.5);
            assertEquals("""
                    # HELP h H.
                    # TYPE h histogram
                    h_bucket{le="0.001"} 0
                    h_bucket{le="1"} 1
                    h_bucket{le="1.048576e+06"} 1
                    h_bucket{le="+Inf"} 1
                    h_count 1
                    h_sum 0.5
                    """, text());
        }

        @Test
        void sortsFamiliesAndSeries() {
            registry.gauge("z", "Z.", Map.of()).set(1);
            registry.gauge("a", "A.", Map.of("l", "2")).set(1);
            registry.gauge("a", "A.", Map.of("l", "1")).set(1);
            assertEquals(List.of("a{l=\"1\"} 1", "a{l=\"2\"} 1", "z 1"),
                    text().lines().filter(line -> !line.startsWith("#")).toList());
        }

        @Test
        void escapesHelpAndLabels() {
            registry.gauge("a", "x\\y\n\"z\"", Map.of("l", "x\\y\n\"z\"")).set(1);
            assertEquals("""
                    # HELP a x\\\\y\\n"z"
                    # TYPE a gauge
                    a{l="x\\\\y\\n\\"z\\""} 1
                    """, text());
        }

        @Test
        void followsChangesBetweenScrapes() {
            var histogram = registry.histogram("h", "H.", Map.of("l", "é"), 1);
            registry.counter("c", "C.", Map.of("l", "old")).increment();
            registry.gauge("g", "G.", Map.of("l", "old"), () -> 1);
            assertTrue(text().contains("\nh_count{l=\"é\"} 0\n"));
            histogram.observe(2);
            registry.remove("c", Map.of("l", "old"));
            registry.remove("g", Map.of("l", "old"));
            registry.counter("c", "C.", Map.of("l", "new")).add(3);
            assertEquals("""
                    # HELP c C.
                    # TYPE c counter
                    c{l="new"} 3
                    # HELP h H.
                    # TYPE h histogram
                    h_bucket{l="é",le="1"} 0
                    h_bucket{l="é",le="+Inf"} 1
                    h_count{l="é"} 1
                    h_sum{l="é"} 2
                    """, text());
        }

        @Test
        void sortsTheSamplesOfCollectorsAmongTheOthers() {
            registry.gauge("b", "B.", Map.of()).set(1);
            var collector = new Collector() {
                @Override
                public List<MetricFamilySamples> collect() {
                    return List.of(new SummaryMetricFamily("c", "C.", List.of("l"))
                                    .addMetric(List.of("y"), 3, 4).addMetric(List.of("x"), 1, 2),
                            new CounterMetricFamily("a_total", "A.", 5));
                }
            };
            assertEquals("""
                    # HELP a_total A.
                    # TYPE a_total counter
                    a_total 5
                    # HELP b B.
                    # TYPE b gauge
                    b 1
                    # HELP c C.
                    # TYPE c summary
                    c_count{l="x"} 1
                    c_sum{l="x"} 2
                    c_count{l="y"} 3
                    c_sum{l="y"} 4
                    """, new String(new Exposition(registry, List.of(collector)).text(),
                    StandardCharsets.UTF_8));
        }

        @Test
        void readsSuppliedValuesAtEachScrape() {
            double[] value = {1};
            registry.gauge("g", "G.", Map.of(), () -> value[0]);
            registry.counter("c_total", "C.", Map.of("l", "x"), () -> value[0] * 2);
            value[0] = 3;
            assertTrue(text().contains("\ng 3\n"));
            assertTrue(text().contains("\nc_total{l=\"x\"} 6\n"));
        }
    }

    @Nested
    class Binding {

        @Test
        void returnsTheSameSeriesForEqualLabels() {
            registry.counter("a_total", "A.", Map.of("l", "1")).increment();
            registry.counter("a_total", "A.", Map.of("l", "1")).increment();
            assertTrue(text().endsWith("a_total{l=\"1\"} 2\n"));
        }

        @Test
        void rejectsAnotherTypeOrOtherLabels() {
            registry.counter("a_total", "A.", Map.of("l", "1"));
            assertThrows(IllegalArgumentException.class,
                    () -> registry.gauge("a_total", "A.", Map.of("l", "1")));
            Map<String, String> two = new LinkedHashMap<>();
            two.put("l", "1");
            two.put("m", "2");
            assertThrows(IllegalArgumentException.class,
                    () -> registry.counter("a_total", "A.", two));
        }
    }

    @Test
    @EnabledOnOs(value = OS.LINUX, disabledReason = "several of these metrics come from /proc")
    void showsTheProcess() {
        String text = scraped(new PrometheusMetrics());
        for (String name : List.of("process_cpu_seconds_total", "process_open_fds",
                "process_max_fds", "process_resident_memory_bytes", "process_virtual_memory_bytes",
                "process_virtual_memory_max_bytes", "process_start_time_seconds",
                "process_network_receive_bytes_total", "process_network_transmit_bytes_total",
                "os_fd_used", "os_fd_limit", "promhttp_metric_handler_requests_in_flight",
                "jvm_threads_current")) {
            assertTrue(text.contains("\n" + name + " "), name);
        }
        assertTrue(text.contains("\npromhttp_metric_handler_requests_total{code=\"200\"} 0\n"));
        assertFalse(text.contains("_created"));
    }

    private static String scraped(PrometheusMetrics metrics) {
        var exchange = TestExchange.get("/metrics");
        metrics.handler().handle(exchange);
        return exchange.awaitEnd().text();
    }
}
