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
final class RefusalRecordLimiter {
    private static final int HOURS_TO_FILL = 100;
    private static final long REPORT_DELAY_MS = 10_000;

    private final Clock clock;
    private final LongConsumer omissionReporter;
    /// The three buckets are separate, so that a flood without a login hides neither the failures
    /// of users, nor calls that have timed out and may have changed something.
    private final TokenBucket anonymousBucket;
    private final TokenBucket userBucket;
    private final TokenBucket timeoutBucket;
    private final MetricRegistry.Counter omitted;
    private final AtomicLong unreportedCount = new AtomicLong();

    /// @param maxBytes the size of all audit files
    /// @param omissionReporter records how many audit records were omitted since it was last called
    RefusalRecordLimiter(long maxBytes, Clock clock, MetricRegistry metrics,
            LongConsumer omissionReporter) {
        this.clock = clock;
        this.omissionReporter = omissionReporter;
        anonymousBucket = hourlyBucket(maxBytes, clock);
        userBucket = hourlyBucket(maxBytes, clock);
        timeoutBucket = hourlyBucket(maxBytes, clock);
        omitted = metrics.counter("kvd_audit_omitted_refusals_total",
                "Failed calls that got no audit record because there were too many.", Map.of());
    }

    private static TokenBucket hourlyBucket(long maxBytes, Clock clock) {
        return new TokenBucket(maxBytes / HOURS_TO_FILL, TimeUnit.HOURS.toNanos(1), clock.nowNs());
    }

    /// Whether the audit record of a failed call is kept. If not, it is counted as omitted.
    boolean tryAdmit(AuditRecord record, KvException refusal) {
        TokenBucket bytes = refusal.status() == StatusCode.UNAVAILABLE
                || refusal.status() == StatusCode.DEADLINE_EXCEEDED ? timeoutBucket
                : record.user().isEmpty() ? anonymousBucket : userBucket;
        long nowNs = clock.nowNs();
        if (!bytes.isEmpty(nowNs)) {
            bytes.use(AuditFile.sizeBytes(record), nowNs);
            return true;
        }
        omitted.increment();
        if (unreportedCount.getAndIncrement() == 0) {
            clock.after(REPORT_DELAY_MS,
                    () -> omissionReporter.accept(unreportedCount.getAndSet(0)));
        }
        return false;
    }
}
