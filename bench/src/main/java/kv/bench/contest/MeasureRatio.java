package kv.bench.contest;

import java.util.DoubleSummaryStatistics;
import java.util.Locale;

/// The value of a measurement for kvd, divided by its value for the compared server.
///
/// @param value the ratio of the medians
/// @param pairRatios statistics of the ratios of single runs, each paired with the other server's
///     run
record MeasureRatio(double value, DoubleSummaryStatistics pairRatios) {

    static String formatRatio(double ratio) {
        return String.format(Locale.ROOT, "%.2f", ratio);
    }

    /// Formats the range from the lowest to the highest ratio of paired runs.
    String rangeText() {
        return pairRatios.getCount() < 2
                ? "-" : formatRatio(pairRatios.getMin()) + "-" + formatRatio(pairRatios.getMax());
    }

    /// Returns `met` or `missed` for the measure's target ratio; empty if the measure has none.
    String targetStatus(Measure measure) {
        if (measure.targetRatio().isEmpty()) {
            return "";
        }
        double target = measure.targetRatio().getAsDouble();
        return (measure.isRate() ? value >= target : value <= target) ? "met" : "missed";
    }
}
