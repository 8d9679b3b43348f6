package kv.bench.year;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// The straight line through samples that are equal amounts of work apart.
///
/// Its slope is the median of the slopes between all pairs of samples (the Theil-Sen estimator).
/// So a few stray samples neither fake a leak nor hide a leak.
///
/// @param samples at least two
record Trend(List<Double> samples) {

    /// How much the line rises from the first sample to the last.
    double rise() {
        List<Double> slopes = new ArrayList<>();
        for (int later = 1; later < samples.size(); later++) {
            for (int earlier = 0; earlier < later; earlier++) {
                slopes.add((samples.get(later) - samples.get(earlier)) / (later - earlier));
            }
        }
        Collections.sort(slopes);
        double median = (slopes.get((slopes.size() - 1) / 2) + slopes.get(slopes.size() / 2)) / 2;
        return median * (samples.size() - 1);
    }
}
