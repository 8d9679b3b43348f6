package kv.plugin.metrics.prometheus;

import io.prometheus.client.Collector;
import io.prometheus.client.Histogram;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.DoubleSupplier;
import java.util.stream.Stream;

/// The series of one metric name, in the order of their labels. Thread-safe.
final class Family {

    private final String name;
    private final byte[] header;
    private final List<String> labelNames;
    /// Guarded by this object's lock.
    private final SortedMap<String, Series> series = new TreeMap<>();
    /// The values of `series`, for scrapes; null after a change. Guarded likewise.
    private Series[] ordered;

    Family(String name, String help, Collector.Type type, List<String> labelNames) {
        this.name = name;
        this.labelNames = labelNames;
        header = new StringBuilder("# HELP ").append(name).append(' ').append(Series.escape(help))
                .append("\n# TYPE ").append(name).append(' ').append(typeName(type)).append('\n')
                .toString().getBytes(StandardCharsets.UTF_8);
    }

    private static String typeName(Collector.Type type) {
        return switch (type) {
            case COUNTER -> "counter";
            case HISTOGRAM -> "histogram";
            case SUMMARY -> "summary";
            case GAUGE, INFO, STATE_SET -> "gauge";
            default -> "untyped";
        };
    }

    List<String> labelNames() {
        return labelNames;
    }

    /// Adds a series. If it exists already, replaces the source of its value.
    void put(List<String> labelValues, DoubleSupplier value) {
        put(labelValues, "", value);
    }

    /// Adds one line of a series.
    ///
    /// @param suffix follows the name, such as `_sum`; the lines are sorted by it
    void put(List<String> labelValues, String suffix, DoubleSupplier value) {
        put(key(labelValues).concat(suffix), new Series(
                () -> List.of(Series.name(name.concat(suffix), labelNames, labelValues)),
                () -> new double[] {value.getAsDouble()}));
    }

    /// Adds the series of a histogram.
    ///
    /// @param bounds the upper bounds of its buckets, without infinity
    void put(List<String> labelValues, double[] bounds, Histogram.Child histogram) {
        put(key(labelValues),
                new Series(() -> histogramNames(labelValues, bounds), () -> values(histogram)));
    }

    private synchronized void put(String key, Series added) {
        series.put(key, added);
        ordered = null;
    }

    synchronized void remove(List<String> labelValues) {
        series.remove(key(labelValues));
        ordered = null;
    }

    private static String key(List<String> labelValues) {
        return String.join("\0", labelValues).concat("\0");
    }

    private List<String> histogramNames(List<String> labelValues, double[] bounds) {
        List<String> names = new ArrayList<>();
        List<String> bucketLabels = with(labelNames, "le");
        for (int i = 0; i <= bounds.length; i++) {
            String bound = i < bounds.length ? GoNumber.format(bounds[i]) : "+Inf";
            names.add(Series.name(name + "_bucket", bucketLabels, with(labelValues, bound)));
        }
        names.add(Series.name(name + "_count", labelNames, labelValues));
        names.add(Series.name(name + "_sum", labelNames, labelValues));
        return names;
    }

    private static List<String> with(List<String> list, String last) {
        return Stream.concat(list.stream(), Stream.of(last)).toList();
    }

    /// The cumulative counts of the buckets, the count and the sum.
    private static double[] values(Histogram.Child histogram) {
        Histogram.Child.Value now = histogram.get();
        int buckets = now.buckets.length;
        double[] values = Arrays.copyOf(now.buckets, buckets + 2);
        values[buckets] = now.buckets[buckets - 1];
        values[buckets + 1] = now.sum;
        return values;
    }

    /// Writes the header and the series, or nothing if there are no series.
    void writeTo(ByteArrayOutputStream out) {
        Series[] all = all();
        if (all.length > 0) {
            out.writeBytes(header);
        }
        for (Series one : all) {
            one.writeTo(out);
        }
    }

    private synchronized Series[] all() {
        if (ordered == null) {
            ordered = series.values().toArray(new Series[0]);
        }
        return ordered;
    }
}
