package kv.member.limit;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.text.SizeText;

/// What the clients under one [Limit] have left. They may use the amount of one second at once. The
/// size of a response is known only afterwards, so bytes can be overdrawn; calls are then refused
/// until the time has paid for them. Any thread.
final class Allowance {

    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    /// Keeps the times far from an overflow.
    private static final long MAX_DEBT_NS = TimeUnit.HOURS.toNanos(1);

    private final Limit limit;
    private final Rate requests;
    private final Rate bytes;
    private final LongAdder refused = new LongAdder();

    /// A token bucket, as the time at which it is full again.
    private record Rate(OptionalLong perSecond, AtomicLong fullNs, KvException refusal) {

        boolean usedUp(long nowNs) {
            return perSecond.isPresent()
                    && (perSecond.getAsLong() == 0 || fullNs.get() - nowNs >= SECOND_NS);
        }

        void use(long amount, long nowNs) {
            if (perSecond.orElse(0) > 0) {
                double costNs = Math.ceil((double) amount * SECOND_NS / perSecond.getAsLong());
                fullNs.updateAndGet(before -> nowNs
                        + (long) Math.min(Math.max(0, before - nowNs) + costNs, MAX_DEBT_NS));
            }
        }
    }

    Allowance(Limit limit, long nowNs) {
        this.limit = limit;
        requests = new Rate(limit.requests(), new AtomicLong(nowNs),
                refusal(limit.requests().orElse(0) + " requests"));
        bytes = new Rate(limit.bytes(), new AtomicLong(nowNs),
                refusal(SizeText.binary(limit.bytes().orElse(0))));
    }

    private KvException refusal(String amount) {
        return new KvException(StatusCode.RESOURCE_EXHAUSTED, "kvd: " + limit.subject()
                + " is limited to " + amount + " a second; send less, or ask the operator to lift"
                + " the limit");
    }

    Limit limit() {
        return limit;
    }

    /// The number of refused calls since the limit was set, or since the start.
    long refused() {
        return refused.sum();
    }

    /// Checks that there is something left.
    ///
    /// @throws KvException `ResourceExhausted` if not
    void check(long nowNs) {
        Rate first = requests.usedUp(nowNs) ? requests : bytes;
        if (first == requests || bytes.usedUp(nowNs)) {
            refused.increment();
            throw first.refusal();
        }
    }

    void use(int requestCount, long byteCount, long nowNs) {
        requests.use(requestCount, nowNs);
        bytes.use(byteCount, nowNs);
    }
}
