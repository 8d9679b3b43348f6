package kv.bench.contest;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;

/// The table of `bench calls`. The call that is furthest above its target comes first, and a
/// summary of each target follows. Without targets, the highest ratio comes first.
///
/// @param other the title of the compared server
record CallTable(ContestResults results, String other, boolean withTargets) {

    private static final String ROW = "%-42s %9s %9s %6s %11s %7s %6s %s";
    private static final String SUMMARY = "%-36s %6s %9s %7s %7s  %s";

    static String progressLine(String call, double micros, double allCpuMicros) {
        return String.format(Locale.ROOT, "  %-42s %9s; all CPU %9s",
                call, duration(micros), duration(allCpuMicros));
    }

    String text() {
        List<CallCost> calls = results.quantities().stream()
                .filter(quantity -> quantity instanceof CallCost cost && !cost.allCpu())
                .map(CallCost.class::cast)
                .sorted(Comparator.comparingDouble(this::excess).reversed()).toList();
        StringBuilder text = new StringBuilder(line(ROW, "medians of a call", other, "kvd", "ratio",
                "from-to", "all CPU", withTargets ? "target" : "", ""));
        calls.forEach(call -> text.append(row(call)));
        List<CallCost> compared =
                calls.stream().filter(call -> results.ratio(call).isPresent()).toList();
        if (withTargets && !compared.isEmpty()) {
            text.append('\n').append(
                    line(SUMMARY, "ratios by target", "target", "met", "median", "worst", ""));
            for (CallTarget target : CallTarget.values()) {
                text.append(summary(compared.stream().filter(call -> call.target() == target)
                        .sorted(Comparator.comparingDouble(this::ratio)).toList()));
            }
        }
        return text.toString();
    }

    private String row(CallCost call) {
        Optional<MeasureRatio> ratio = results.ratio(call);
        boolean judged = withTargets && ratio.isPresent() && Double.isFinite(call.target().ratio());
        return line(ROW, call.call(),
                duration(results.peer().median(call)), duration(results.kvd().median(call)),
                ratioText(call), ratio.map(MeasureRatio::rangeText).orElse("-"),
                ratioText(new CallCost(call.call(), call.target(), true)),
                withTargets ? targetText(call.target()) : "",
                !judged ? "" : excess(call) > 1 ? "missed" : "met");
    }

    /// @param calls those of one target, from the lowest ratio to the highest
    private String summary(List<CallCost> calls) {
        if (calls.isEmpty()) {
            return "";
        }
        CallCost worst = calls.getLast();
        long met = calls.stream().filter(call -> excess(call) <= 1).count();
        double median =
                (ratio(calls.get((calls.size() - 1) / 2)) + ratio(calls.get(calls.size() / 2))) / 2;
        return line(SUMMARY, worst.target().title(), targetText(worst.target()),
                Double.isFinite(worst.target().ratio()) ? met + " of " + calls.size() : "-",
                MeasureRatio.formatRatio(median), ratioText(worst), worst.call());
    }

    private double excess(CallCost call) {
        return ratio(call) / (withTargets ? call.target().ratio() : 1);
    }

    private double ratio(CallCost call) {
        return results.ratio(call).map(MeasureRatio::value).orElse(0.0);
    }

    private String ratioText(CallCost call) {
        return results.ratio(call).map(known -> MeasureRatio.formatRatio(known.value()))
                .orElse("-");
    }

    private static String targetText(CallTarget target) {
        return Double.isFinite(target.ratio())
                ? BigDecimal.valueOf(target.ratio()).stripTrailingZeros().toPlainString() : "-";
    }

    private static String duration(OptionalDouble micros) {
        return micros.isPresent() ? duration(micros.getAsDouble()) : "-";
    }

    private static String duration(double micros) {
        if (micros < 1e3) {
            return String.format(Locale.ROOT, "%.0f us", micros);
        }
        return micros < 1e6 ? String.format(Locale.ROOT, "%.1f ms", micros / 1e3)
                : String.format(Locale.ROOT, "%.2f s", micros / 1e6);
    }

    private static String line(String format, Object... cells) {
        return String.format(Locale.ROOT, format, cells).stripTrailing() + "\n";
    }
}
