package kv.member.loop;

import java.util.concurrent.atomic.AtomicLong;

/// Lets an amount pass in each period, and all of it at once. It can be overdrawn, and is then used
/// up until the time has paid for that. Any thread.
public final class TokenBucket {
    /// Keeps the times far from an overflow.
    private static final long MAX_DEBT_PERIODS = 3_600;

    private final long perPeriod;
    private final long periodNs;
    /// The time at which the bucket is full again.
    private final AtomicLong fullNs;

    /// Creates a bucket that is full now.
    ///
    /// @param perPeriod 0 lets nothing pass
    public TokenBucket(long perPeriod, long periodNs, long nowNs) {
        this.perPeriod = perPeriod;
        this.periodNs = periodNs;
        fullNs = new AtomicLong(nowNs);
    }

    /// Whether nothing is left.
    public boolean usedUp(long nowNs) {
        return perPeriod == 0 || fullNs.get() - nowNs >= periodNs;
    }

    /// Takes an amount, whatever is left. A negative one gives it back.
    public void use(long amount, long nowNs) {
        if (perPeriod > 0) {
            double costNs = Math.ceil((double) amount * periodNs / perPeriod);
            fullNs.updateAndGet(before -> nowNs + (long) Math.min(
                    Math.max(0, before - nowNs) + costNs, MAX_DEBT_PERIODS * periodNs));
        }
    }

    /// Takes one, unless nothing is left.
    public boolean tryUse(long nowNs) {
        boolean left = !usedUp(nowNs);
        if (left) {
            use(1, nowNs);
        }
        return left;
    }
}
