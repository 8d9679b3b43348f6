package kv.store.range;

/// How long a read takes, estimated from the number of keys before it begins.
public enum RangeSize {

    /// The read takes about a millisecond.
    SMALL,
    /// The read takes up to a tenth of a second.
    LARGE,
    /// The read may take many seconds.
    HUGE;

    private static final int SMALL_KEYS = 128;
    private static final int LARGE_KEYS = 10_000;

    /// The size of a read of this many keys.
    public static RangeSize of(long keys) {
        if (keys <= SMALL_KEYS) {
            return SMALL;
        }
        return keys <= LARGE_KEYS ? LARGE : HUGE;
    }

    /// The larger of two sizes.
    public RangeSize or(RangeSize other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
