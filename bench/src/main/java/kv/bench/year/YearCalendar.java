package kv.bench.year;

/// The amount of work in a run.
///
/// @param months the months that are judged, after the warm-up
record YearCalendar(int months, int daysPerMonth, int syncsPerDay) {

    /// With fewer months, one stray sample could decide a [Trend].
    private static final int MIN_MONTHS = 4;
    private static final int MONTHS_PER_WARM_UP_MONTH = 3;

    YearCalendar {
        if (months < MIN_MONTHS || daysPerMonth < 1 || syncsPerDay < 1) {
            throw new IllegalArgumentException("--months must be at least " + MIN_MONTHS
                    + ", and --days and --syncs at least 1");
        }
    }

    int warmUpMonths() {
        return Math.ceilDiv(months, MONTHS_PER_WARM_UP_MONTH);
    }
}
