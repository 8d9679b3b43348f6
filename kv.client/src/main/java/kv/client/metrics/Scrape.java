package kv.client.metrics;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// One reading of a member's metrics, by their names. A missing metric is absent, not zero.
/// Immutable.
public final class Scrape {

    /// The metric with the estimated size of a member's snapshot.
    public static final String SNAPSHOT_BYTES = "kvd_snapshot_estimated_size_bytes";

    /// The format of a series: `name{labels} value`, one per line. Comment lines do not match.
    private static final Pattern SERIES = Pattern.compile(
            "^([a-zA-Z_:][a-zA-Z0-9_:]*)(?:\\{(.*)})? ([-+.0-9a-zA-Z]+)(?: [0-9]+)?$",
            Pattern.MULTILINE);
    private static final Pattern LABEL = Pattern.compile(
            "(?<!\\w)([a-zA-Z_]\\w*+)=\"((?:[^\"\\\\]|\\\\.)*+)\"");

    private final Map<String, List<Series>> byName = new HashMap<>();

    /// One value of a metric.
    ///
    /// @param labels the text between the braces; empty if there is none
    private record Series(String labels, double value) {

        Map<String, String> labelled() {
            Map<String, String> values = new HashMap<>();
            Matcher label = LABEL.matcher(labels);
            while (label.find()) {
                values.put(label.group(1), label.group(2).replaceAll("\\\\(.)", "$1"));
            }
            return values;
        }
    }

    private Scrape() {
    }

    /// Parses Prometheus' text format.
    public static Scrape of(String text) {
        var scrape = new Scrape();
        Matcher series = SERIES.matcher(text);
        while (series.find()) {
            String labels = series.group(2);
            double value = number(series.group(3));
            if (!Double.isNaN(value)) {
                scrape.byName.computeIfAbsent(series.group(1), absent -> new ArrayList<>(1))
                        .add(new Series(labels == null ? "" : labels, value));
            }
        }
        return scrape;
    }

    private static double number(String text) {
        try {
            return Double.parseDouble(text.replace("Inf", "Infinity"));
        } catch (NumberFormatException e) {
            return Double.NaN;
        }
    }

    /// Whether the member has no metrics, or they could not be read.
    public boolean isEmpty() {
        return byName.isEmpty();
    }

    /// The release of kvd that the member runs; empty for etcd. The API has etcd's version.
    public Optional<String> release() {
        return by("kvd_version", "kvd_server_version", unused -> true).keySet().stream()
                .findFirst();
    }

    /// The estimated size of the member's snapshot; empty for etcd.
    public Optional<Long> snapshotBytes() {
        return value(SNAPSHOT_BYTES).stream().mapToObj(bytes -> (long) bytes).findAny();
    }

    /// The sum of all series of a metric; empty if there are none.
    public OptionalDouble value(String name) {
        return value(name, unused -> true);
    }

    /// The sum of the series whose labels match; empty if there are none.
    public OptionalDouble value(String name, Predicate<Map<String, String>> labels) {
        double sum = 0;
        boolean found = false;
        for (Series series : byName.getOrDefault(name, List.of())) {
            if (labels.test(series.labelled())) {
                sum += series.value();
                found = true;
            }
        }
        return found && Double.isFinite(sum) ? OptionalDouble.of(sum) : OptionalDouble.empty();
    }

    /// Whether a series of the metric is infinite, which [#value(String)] treats as missing.
    public boolean isInfinite(String name) {
        return byName.getOrDefault(name, List.of()).stream()
                .anyMatch(series -> Double.isInfinite(series.value()));
    }

    /// The values of a metric by one of its labels. Series that differ only in other labels are
    /// added.
    public Map<String, Double> by(
            String label, String name, Predicate<Map<String, String>> labels) {
        Map<String, Double> values = new TreeMap<>();
        for (Series series : byName.getOrDefault(name, List.of())) {
            Map<String, String> all = series.labelled();
            if (all.containsKey(label) && labels.test(all)) {
                values.merge(all.get(label), series.value(), Double::sum);
            }
        }
        return values;
    }

    /// The histogram `name` with the series whose labels match; without counts if there are none.
    public Buckets histogram(String name, Predicate<Map<String, String>> labels) {
        var counts = new TreeMap<Double, Double>();
        by("le", name + "_bucket", labels).forEach(
                (bound, count) -> counts.put(number(bound), count));
        counts.remove(Double.NaN);
        return new Buckets(counts, value(name + "_sum", labels).orElse(0));
    }

    /// The histogram `name`, whatever its labels are.
    public Buckets histogram(String name) {
        return histogram(name, unused -> true);
    }
}
