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

/// What the clients under one [Limit] have left. They may use the amount of one second at once. The
/// size of a response is known only afterwards, so bytes can be overdrawn; calls are then refused
/// until the time has paid for them. Any thread.
final class Allowance {

    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int SPARED_CALLS = 10;
    /// A password costs about a tenth of a second of a core.
    private static final long PASSWORD_PERIOD_NS = 5 * SECOND_NS;

    private final Limit limit;
    private final Rate requests;
    private final Rate bytes;
    private final LongAdder refused = new LongAdder();
    private final Map<Spared, TokenBucket> reserves = new ConcurrentHashMap<>();

    /// Calls of which a few pass beside the limit. Each kind has its own reserve, so that a client
    /// who repeats its login keeps out neither health checks, other users nor holders of leases.
    sealed interface Spared {

        enum Call implements Spared { ALARM, LOCAL_PASSWORD }

        /// @param user empty for all names that are no user's, so that nobody can add reserves
        /// @param renewing whether its connection renews leases
        record Login(String user, boolean renewing) implements Spared {
        }
    }

    /// @param bucket null for any amount
    private record Rate(TokenBucket bucket, KvException refusal) {

        Rate(OptionalLong perSecond, long nowNs, KvException refusal) {
            this(perSecond.isEmpty() ? null
                    : new TokenBucket(perSecond.getAsLong(), SECOND_NS, nowNs), refusal);
        }

        boolean usedUp(long nowNs) {
            return bucket != null && bucket.usedUp(nowNs);
        }

        void use(long amount, long nowNs) {
            if (bucket != null) {
                bucket.use(amount, nowNs);
            }
        }
    }

    Allowance(Limit limit, long nowNs) {
        this.limit = limit;
        requests = new Rate(limit.requests(), nowNs,
                refusal(limit.requests().orElse(0) + " requests"));
        bytes = new Rate(limit.bytes(), nowNs,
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

    TokenBucket reserve(Spared kind, long nowNs) {
        return reserves.computeIfAbsent(kind, _ -> new TokenBucket(
                SPARED_CALLS, kind == Spared.Call.ALARM ? SECOND_NS : PASSWORD_PERIOD_NS, nowNs));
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

    boolean outOfBytes(long nowNs) {
        return bytes.usedUp(nowNs);
    }

    void use(int requestCount, long byteCount, long nowNs) {
        requests.use(requestCount, nowNs);
        bytes.use(byteCount, nowNs);
    }
}
