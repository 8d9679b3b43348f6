package kv.bench.pods;

import java.util.Locale;

/// The highest value of a quantity in each quarter of a run. Used by one thread.
final class Quarters {

    static final int COUNT = 4;

    private static final double TOLERANCE = 1.1;

    private final double[] peaks = new double[COUNT];

    void add(int quarter, double value) {
        peaks[quarter] = Math.max(peaks[quarter], value);
    }

    double last() {
        return peaks[COUNT - 1];
    }

    /// Whether the last quarter is at most a tenth above the second. The first is the warm-up, and
    /// the third would hide a slow growth.
    boolean levelsOff() {
        return last() <= TOLERANCE * peaks[1];
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%,8.0f %,8.0f %,8.0f %,8.0f  %s",
                peaks[0], peaks[1], peaks[2], peaks[3], levelsOff() ? "levels off" : "grows");
    }
}
