package kv.bench.contest;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.Column.Overflow;
import picocli.CommandLine.Help.TextTable;

/// The result table, with a row for each measurement that exists for a server.
final class RatioTable {

    private static final int TITLE_WIDTH = 52;
    private static final int NUMBER_WIDTH = 12;

    private RatioTable() {
    }

    static String of(ContestResults results) {
        return of(results, "peer", true);
    }

    /// The table for an earlier build of kvd in the place of the peer. The targets do not apply.
    static String besidePrevious(ContestResults results) {
        return of(results, "previous", false);
    }

    private static String of(ContestResults results, String other, boolean withTargets) {
        List<Quantity> all = results.quantities();
        return (all.stream().anyMatch(Measure.class::isInstance)
                ? ofMeasures(results, other, withTargets) : "")
                + (all.stream().anyMatch(CallCost.class::isInstance)
                ? new CallTable(results, other, withTargets).text() : "");
    }

    private static String ofMeasures(ContestResults results, String other, boolean withTargets) {
        TextTable table = TextTable.forColumns(
                Help.defaultColorScheme(Ansi.OFF),
                new Column(TITLE_WIDTH, 0, Overflow.TRUNCATE),
                new Column(NUMBER_WIDTH, 1, Overflow.TRUNCATE),
                new Column(NUMBER_WIDTH, 1, Overflow.TRUNCATE),
                new Column(NUMBER_WIDTH, 1, Overflow.TRUNCATE),
                new Column(NUMBER_WIDTH, 1, Overflow.TRUNCATE),
                new Column(NUMBER_WIDTH, 1, Overflow.TRUNCATE),
                new Column(NUMBER_WIDTH, 1, Overflow.TRUNCATE));
        table.addRowValues("medians", other, "kvd", "ratio", "from-to",
                withTargets ? "target" : "", "");
        for (Measure measure : Measure.values()) {
            OptionalDouble theirs = results.peer().median(measure);
            OptionalDouble ours = results.kvd().median(measure);
            if (theirs.isPresent() || ours.isPresent()) {
                Optional<MeasureRatio> ratio = results.ratio(measure);
                table.addRowValues(
                        measure.title(),
                        number(theirs, measure.unit()),
                        number(ours, measure.unit()),
                        ratio.map(known -> MeasureRatio.formatRatio(known.value())).orElse("-"),
                        ratio.map(MeasureRatio::rangeText).orElse("-"),
                        withTargets ? measure.target() : "",
                        ratio.filter(_ -> withTargets).map(known -> known.targetStatus(measure))
                                .orElse(""));
            }
        }
        return table.toString();
    }

    private static String number(OptionalDouble value, String unit) {
        if (value.isEmpty()) {
            return "-";
        }
        String format = value.getAsDouble() < 10 ? "%.2f" : "%,.0f";
        return String.format(Locale.ROOT, format, value.getAsDouble()) + " " + unit;
    }
}
