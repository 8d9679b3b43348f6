package kv.bench.pods;

import java.util.Locale;

/// The highest value of a quantity in each quarter of a run. Used by one thread.
public final class QuarterPeaks {

    /// The number of quarters.
    public static final int COUNT = 4;

    private static final double MAX_GROWTH_FACTOR = 1.1;

    private final double[] peaks = new double[COUNT];
    private final double absoluteTolerance;

    QuarterPeaks() {
        this(0);
    }

    /// @param absoluteTolerance the absolute growth that is tolerated in addition to 10 %
    public QuarterPeaks(double absoluteTolerance) {
        this.absoluteTolerance = absoluteTolerance;
    }

    /// Adds a sample to a quarter, counted from 0.
    public void add(int quarter, double value) {
        peaks[quarter] = Math.max(peaks[quarter], value);
    }

    /// The highest value of the last quarter.
    public double lastPeak() {
        return peaks[COUNT - 1];
    }

    /// Whether the last quarter's peak exceeds the second's by at most 10 % plus the absolute
    /// tolerance. The first quarter is the warm-up, and comparing with the third would hide slow
    /// growth.
    public boolean levelsOff() {
        return lastPeak() <= MAX_GROWTH_FACTOR * peaks[1] + absoluteTolerance;
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%,8.0f %,8.0f %,8.0f %,8.0f  %s",
                peaks[0], peaks[1], peaks[2], peaks[3], levelsOff() ? "levels off" : "grows");
    }
}
