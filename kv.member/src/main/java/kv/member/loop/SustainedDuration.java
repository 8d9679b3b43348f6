package kv.member.loop;

/// The lower of the last two measurements of a duration. A single long one, as after a pause of the
/// disk or a failover, says nothing about the next. One thread measures; any may read.
public final class SustainedDuration {

    private long latestNs;
    private volatile long sustainedNs;

    /// Adds a measurement.
    public void add(long tookNs) {
        sustainedNs = Math.min(latestNs, tookNs);
        latestNs = tookNs;
    }

    /// Forgets all measurements.
    public void clear() {
        add(0);
    }

    /// The duration in nanoseconds; 0 until there are two measurements.
    public long ns() {
        return sustainedNs;
    }
}
