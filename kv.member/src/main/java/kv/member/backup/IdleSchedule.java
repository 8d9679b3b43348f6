package kv.member.backup;

/// When an idle cluster stores a piece without entries. Such a piece shows that nothing was written
/// up to its time, which a restore to that time must know. The pieces become rarer as the idle time
/// grows, so that a long one costs about 30 of them.
///
/// @param sinceMs when the writer last had entries to store
/// @param demandedMs a time that the backup must reach, because the writer stops
record IdleSchedule(long sinceMs, long demandedMs) {

    private static final int UNSHOWN_DIVISOR = 4;

    /// @param storedMs the time that the backup has reached
    /// @param untilMs the time up to which the writer knows that nothing was written
    /// @param minIntervalMs the interval of pieces in a busy cluster
    boolean isDue(long storedMs, long untilMs, long minIntervalMs) {
        long intervalMs = Math.max(minIntervalMs, (storedMs - sinceMs) / UNSHOWN_DIVISOR);
        return storedMs < Math.min(demandedMs, untilMs)
                || untilMs - Math.max(storedMs, sinceMs) >= intervalMs;
    }
}
