package kv.member.loop;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// A token bucket that holds one period's tokens, and refills evenly over the period. It can be
/// overdrawn, and then stays empty until the refill has paid the debt. Any thread.
public final class TokenBucket {
    /// The largest debt of an overdrawn bucket, in periods. Keeps the times far from an overflow.
    private static final long MAX_DEBT_PERIODS = 3_600;

    private final long tokensPerPeriod;
    private final long periodNs;
    /// The time at which the bucket is full again.
    private final AtomicLong fullAtNs;

    /// Creates a bucket that is full now.
    ///
    /// @param tokensPerPeriod the tokens that are added in each period; 0 lets nothing pass
    public TokenBucket(long tokensPerPeriod, long periodNs, long nowNs) {
        this.tokensPerPeriod = tokensPerPeriod;
        this.periodNs = periodNs;
        fullAtNs = new AtomicLong(nowNs);
    }

    /// Creates a bucket that is full now, and gains one token a second.
    public static TokenBucket oneASecond(int burstTokens, long nowNs) {
        return new TokenBucket(burstTokens, TimeUnit.SECONDS.toNanos(burstTokens), nowNs);
    }

    /// Whether the bucket has no tokens left.
    public boolean isEmpty(long nowNs) {
        return tokensPerPeriod == 0 || fullAtNs.get() - nowNs >= periodNs;
    }

    /// Takes tokens, even if that overdraws the bucket. A negative amount gives tokens back.
    public void use(long amount, long nowNs) {
        if (tokensPerPeriod > 0) {
            double costNs = Math.ceil((double) amount * periodNs / tokensPerPeriod);
            fullAtNs.updateAndGet(before -> nowNs + (long) Math.min(
                    Math.max(0, before - nowNs) + costNs, MAX_DEBT_PERIODS * periodNs));
        }
    }

    /// Takes one token unless the bucket is empty, and returns whether it did.
    public boolean tryUse(long nowNs) {
        boolean left = !isEmpty(nowNs);
        if (left) {
            use(1, nowNs);
        }
        return left;
    }
}
