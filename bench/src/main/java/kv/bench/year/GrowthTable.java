package kv.bench.year;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/// The monthly samples of each quantity, and the verdict on their trend.
final class GrowthTable {

    private final Map<Row, List<Double>> samples = new LinkedHashMap<>();

    private record Row(String owner, Quantity quantity) {

        String title() {
            return owner + ": " + quantity.title();
        }
    }

    /// @param owner the name of a member, or of the backup
    void add(String owner, Quantity quantity, double value) {
        samples.computeIfAbsent(new Row(owner, quantity), _ -> new ArrayList<>()).add(value);
    }

    /// The titles of the rows that do not level off.
    List<String> growingRows() {
        return samples.keySet().stream().filter(this::grows).map(Row::title).toList();
    }

    private boolean grows(Row row) {
        return rise(row) > row.quantity().tolerance();
    }

    private double rise(Row row) {
        return new Trend(samples.get(row)).rise();
    }

    /// One line with all samples for each row.
    List<String> sampleLines() {
        return samples.keySet().stream().map(row -> samples.get(row).stream()
                .map(value -> String.format(Locale.ROOT, "%.2f", value))
                .collect(Collectors.joining("\t", row.title() + "\t", ""))).toList();
    }

    /// @param realYears the real time between the first and the last samples
    void print(PrintWriter out, double realYears) {
        out.printf("%n%-26s %8s %8s %8s %8s %10s%n",
                "", "first", "highest", "last", "rise", "tolerated");
        samples.forEach((row, values) -> out.printf(Locale.ROOT,
                "%-26s %8.1f %8.1f %8.1f %+8.1f %10.0f  %s%n", row.title(), values.getFirst(),
                Collections.max(values), values.getLast(), rise(row), row.quantity().tolerance(),
                grows(row) ? String.format(Locale.ROOT, "GROWS, by up to %,.0f a year",
                        rise(row) / realYears) : "levels off"));
        out.printf(Locale.ROOT, "A real year has %,.0f times the syncs. A leak in a sync can pass"
                + " if a year leaks less than so many tolerances.%n%n", 1 / realYears);
    }
}
