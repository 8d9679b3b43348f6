package kv.member.call.limit;

import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.text.SizeText;
import kv.member.loop.TokenBucket;

/// The requests and bytes that the clients under one [RateLimit] may still use, with a burst of one
/// second's amount. The size of a response is known only afterwards, so bytes can be overdrawn;
/// calls are then refused until the bucket has refilled. Any thread.
final class LimitAllowance {

    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int RESERVE_CALL_COUNT = 10;
    /// The refill period of the reserves for password checks, each of which costs about 0.1 s of
    /// CPU.
    private static final long PASSWORD_PERIOD_NS = 5 * SECOND_NS;

    private final RateLimit limit;
    private final Rate requests;
    private final Rate bytes;
    private final LongAdder refusalCount = new LongAdder();
    private final Map<ReserveKind, TokenBucket> reserves = new ConcurrentHashMap<>();

    /// A kind of call of which a few are admitted outside the limit. Each kind has its own reserve,
    /// so that a client who repeats its login locks out neither health checks, other users nor
    /// holders of leases.
    sealed interface ReserveKind {

        enum Call implements ReserveKind { ALARM, LOCAL_PASSWORD }

        /// @param user the user who logs in; empty for all unknown names, so that nobody can create
        ///     more reserves
        /// @param renewing whether the login's connection renews leases
        record Login(String user, boolean renewing) implements ReserveKind {
        }
    }

    /// @param bucket the token bucket; null if the amount is unlimited
    private record Rate(TokenBucket bucket, KvException refusal) {

        Rate(OptionalLong perSecond, long nowNs, KvException refusal) {
            this(perSecond.isEmpty() ? null
                    : new TokenBucket(perSecond.getAsLong(), SECOND_NS, nowNs), refusal);
        }

        boolean isUsedUp(long nowNs) {
            return bucket != null && bucket.isEmpty(nowNs);
        }

        void consume(long amount, long nowNs) {
            if (bucket != null) {
                bucket.use(amount, nowNs);
            }
        }
    }

    LimitAllowance(RateLimit limit, long nowNs) {
        this.limit = limit;
        requests = new Rate(limit.requestsPerSecond(), nowNs,
                refusal(limit.requestsPerSecond().orElse(0) + " requests"));
        bytes = new Rate(limit.bytesPerSecond(), nowNs,
                refusal(SizeText.binary(limit.bytesPerSecond().orElse(0))));
    }

    private KvException refusal(String amount) {
        return new KvException(StatusCode.RESOURCE_EXHAUSTED, "kvd: " + limit.subject()
                + " is limited to " + amount + " a second; send less, or ask the operator to lift"
                + " the limit");
    }

    RateLimit limit() {
        return limit;
    }

    TokenBucket reserve(ReserveKind kind, long nowNs) {
        return reserves.computeIfAbsent(kind, absent -> new TokenBucket(RESERVE_CALL_COUNT,
                kind == ReserveKind.Call.ALARM ? SECOND_NS : PASSWORD_PERIOD_NS, nowNs));
    }

    /// The number of refused calls since the limit was set, or since the start.
    long refusalCount() {
        return refusalCount.sum();
    }

    /// Checks that neither the requests nor the bytes are used up.
    ///
    /// @throws KvException `ResourceExhausted` if one of them is
    void check(long nowNs) {
        Rate first = requests.isUsedUp(nowNs) ? requests : bytes;
        if (first == requests || bytes.isUsedUp(nowNs)) {
            refusalCount.increment();
            throw first.refusal();
        }
    }

    boolean isOutOfBytes(long nowNs) {
        return bytes.isUsedUp(nowNs);
    }

    void consume(int requestCount, long byteCount, long nowNs) {
        requests.consume(requestCount, nowNs);
        bytes.consume(byteCount, nowNs);
    }
}
