package kv.plugin.metrics.prometheus;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;

/// The lines of one series in Prometheus' text format: one line, or several for a histogram.
/// Thread-safe.
///
/// Scrapes are too rare for Java to optimize their code. So the text before each value is made only
/// once, at the first scrape, and the lines are made again only when a value has changed.
final class Series {

    private static final int NUMBER_BYTES = 24;

    private final Supplier<List<String>> names;
    private final Supplier<double[]> values;
    private volatile byte[][] encodedNames;
    /// Null before the first scrape.
    private volatile Lines last;

    private record Lines(double[] numbers, byte[] text) {
    }

    /// @param names returns the name of each line with its labels, as made by [#name]
    /// @param values returns the present value of each line, in a new array
    Series(Supplier<List<String>> names, Supplier<double[]> values) {
        this.names = names;
        this.values = values;
    }

    /// Formats a name with its labels, such as `a{b="c"}`.
    static String name(String metric, List<String> labelNames, List<String> labelValues) {
        if (labelNames.isEmpty()) {
            return metric;
        }
        var name = new StringBuilder(metric);
        for (int i = 0; i < labelNames.size(); i++) {
            name.append(i == 0 ? '{' : ',').append(labelNames.get(i)).append("=\"")
                    .append(escape(labelValues.get(i)).replace("\"", "\\\"")).append('"');
        }
        return name.append('}').toString();
    }

    /// Escapes backslashes and line breaks.
    static String escape(String text) {
        return text.replace("\\", "\\\\").replace("\n", "\\n");
    }

    void writeTo(ByteArrayOutputStream out) {
        double[] numbers = values.get();
        Lines lines = last;
        if (lines == null || !Arrays.equals(lines.numbers(), numbers)) {
            lines = new Lines(numbers, format(numbers));
            last = lines;
        }
        out.writeBytes(lines.text());
    }

    private byte[] format(double[] numbers) {
        byte[][] starts = encodedNames();
        var out = new ByteArrayOutputStream(starts.length * (starts[0].length + NUMBER_BYTES));
        for (int i = 0; i < starts.length; i++) {
            writeLine(starts[i], numbers[i], out);
        }
        return out.toByteArray();
    }

    private static void writeLine(byte[] name, double value, ByteArrayOutputStream out) {
        out.writeBytes(name);
        out.write(' ');
        out.writeBytes(GoNumber.format(value).getBytes(StandardCharsets.ISO_8859_1));
        out.write('\n');
    }

    private byte[][] encodedNames() {
        byte[][] encoded = encodedNames;
        if (encoded == null) {
            List<String> texts = names.get();
            encoded = new byte[texts.size()][];
            for (int i = 0; i < encoded.length; i++) {
                encoded[i] = texts.get(i).getBytes(StandardCharsets.UTF_8);
            }
            encodedNames = encoded;
        }
        return encoded;
    }
}
