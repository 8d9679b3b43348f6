package kv.member.loop;

import java.util.concurrent.atomic.AtomicLong;

/// A token bucket that holds one period's tokens, and refills evenly over the period. It can be
/// overdrawn, and then stays empty until the refill has paid the debt. Any thread.
public final class TokenBucket {
    /// The largest debt of an overdrawn bucket, in periods. Keeps the times far from an overflow.
    private static final long MAX_DEBT_PERIODS = 3_600;

    private final long perPeriod;
    private final long periodNs;
    /// The time at which the bucket is full again.
    private final AtomicLong fullNs;

    /// Creates a bucket that is full now.
    ///
    /// @param perPeriod the tokens that are added in each period; 0 lets nothing pass
    public TokenBucket(long perPeriod, long periodNs, long nowNs) {
        this.perPeriod = perPeriod;
        this.periodNs = periodNs;
        fullNs = new AtomicLong(nowNs);
    }

    /// Whether the bucket has no tokens left.
    public boolean usedUp(long nowNs) {
        return perPeriod == 0 || fullNs.get() - nowNs >= periodNs;
    }

    /// Takes tokens, even if that overdraws the bucket. A negative amount gives tokens back.
    public void use(long amount, long nowNs) {
        if (perPeriod > 0) {
            double costNs = Math.ceil((double) amount * periodNs / perPeriod);
            fullNs.updateAndGet(before -> nowNs + (long) Math.min(
                    Math.max(0, before - nowNs) + costNs, MAX_DEBT_PERIODS * periodNs));
        }
    }

    /// Takes one token unless the bucket is empty, and returns whether it did.
    public boolean tryUse(long nowNs) {
        boolean left = !usedUp(nowNs);
        if (left) {
            use(1, nowNs);
        }
        return left;
    }
}
