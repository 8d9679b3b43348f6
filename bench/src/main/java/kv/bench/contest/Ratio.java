package kv.bench.contest;

import java.util.DoubleSummaryStatistics;
import java.util.Locale;

/// The ratio kvd : peer of a measurement.
///
/// @param value the ratio of the medians
/// @param pairs the ratios of consecutive runs
record Ratio(Measure measure, double value, DoubleSummaryStatistics pairs) {

    static String text(double ratio) {
        return String.format(Locale.ROOT, "%.2f", ratio);
    }

    /// Formats the lowest and the highest ratio of a pair.
    String spread() {
        return pairs.getCount() < 2 ? "-" : text(pairs.getMin()) + "-" + text(pairs.getMax());
    }

    /// Whether the target is met; empty if the target is no ratio.
    String verdict() {
        if (measure.targetRatio().isEmpty()) {
            return "";
        }
        double target = measure.targetRatio().getAsDouble();
        return (measure.isRate() ? value >= target : value <= target) ? "met" : "missed";
    }
}
