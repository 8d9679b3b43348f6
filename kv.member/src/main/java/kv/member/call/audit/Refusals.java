package kv.member.call.audit;

import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.spi.audit.AuditRecord;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.loop.Clock;
import kv.member.loop.TokenBucket;

/// Limits the rate of audit records for failed calls. Failing needs no rights, so without a limit
/// anybody could push the records of changes out of the audit files. Any thread.
final class Refusals {
    private static final int HOURS_TO_FILL = 100;
    private static final long MARK_DELAY_MS = 10_000;

    private final Clock clock;
    private final LongConsumer mark;
    /// The three buckets are separate, so that a flood without a login hides neither the failures
    /// of users, nor calls that have timed out and may have changed something.
    private final TokenBucket anonymous;
    private final TokenBucket ofUsers;
    private final TokenBucket timedOut;
    private final MetricRegistry.Counter omitted;
    private final AtomicLong unmarked = new AtomicLong();

    /// @param maxBytes the size of all audit files
    /// @param mark records how many audit records were omitted since it was last called
    Refusals(long maxBytes, Clock clock, MetricRegistry metrics, LongConsumer mark) {
        this.clock = clock;
        this.mark = mark;
        anonymous = hourly(maxBytes, clock);
        ofUsers = hourly(maxBytes, clock);
        timedOut = hourly(maxBytes, clock);
        omitted = metrics.counter("kvd_audit_omitted_refusals_total",
                "Failed calls that got no audit record because there were too many.", Map.of());
    }

    private static TokenBucket hourly(long maxBytes, Clock clock) {
        return new TokenBucket(maxBytes / HOURS_TO_FILL, TimeUnit.HOURS.toNanos(1), clock.nowNs());
    }

    /// Whether the audit record of a failed call is kept. If not, it is counted as omitted.
    boolean keeps(AuditRecord record, KvException refusal) {
        TokenBucket bytes = refusal.status() == StatusCode.UNAVAILABLE
                || refusal.status() == StatusCode.DEADLINE_EXCEEDED ? timedOut
                : record.user().isEmpty() ? anonymous : ofUsers;
        long nowNs = clock.nowNs();
        if (!bytes.usedUp(nowNs)) {
            bytes.use(AuditFile.sizeBytes(record), nowNs);
            return true;
        }
        omitted.increment();
        if (unmarked.getAndIncrement() == 0) {
            clock.after(MARK_DELAY_MS, () -> mark.accept(unmarked.getAndSet(0)));
        }
        return false;
    }
}
