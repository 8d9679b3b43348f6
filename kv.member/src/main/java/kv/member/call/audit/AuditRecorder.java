package kv.member.call.audit;

import com.google.protobuf.MessageLite;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.api.service.CallContext;
import kv.api.spi.audit.AuditRecord;
import kv.api.spi.audit.AuditSink;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.log.OutputQueue;
import kv.member.loop.Clock;

/// Turns the calls of one member into audit records, and passes them to the audit sinks. It never
/// blocks and never refuses a call. Any thread.
public final class AuditRecorder {
    private static final int MAX_TEXT_CHARS = 512;
    private static final String OK = "ok";

    private final String memberName;
    private final boolean recordsAllWrites;
    private final Clock clock;
    private final MetricRegistry metrics;
    private final RefusalRecordLimiter refusalLimiter;
    private final List<OutputQueue<AuditRecord>> queues = new CopyOnWriteArrayList<>();

    /// Who has made a call; see [AuditRecord].
    public record Caller(String user, String address, String forwardedFor) {
        private static final Caller MEMBER = new Caller("", "member", "");

        /// Describes who has made a call, given the user that was identified for it.
        public static Caller of(CallContext call, String user) {
            return call.internal() ? MEMBER : new Caller(user,
                    call.peer().isEmpty() ? "process" : call.peer(),
                    call.metadata("x-forwarded-for").orElse(""));
        }
    }

    /// @param memberName the member's name
    /// @param recordsAllWrites whether to record all writes
    /// @param maxBytes the total size of the audit files, of which failed calls may fill a fraction
    ///     each hour
    public AuditRecorder(String memberName, boolean recordsAllWrites, long maxBytes, Clock clock,
            MetricRegistry metrics) {
        this.memberName = memberName;
        this.recordsAllWrites = recordsAllWrites;
        this.clock = clock;
        this.metrics = metrics;
        refusalLimiter = new RefusalRecordLimiter(maxBytes, clock, metrics,
                count -> recordChange(Caller.MEMBER, "audit/Omitted", "refusals=" + count, null));
    }

    /// Adds a sink. The caller closes its queue, which closes the sink.
    ///
    /// @param threads runs the sink
    public OutputQueue<AuditRecord> addSink(String name, AuditSink sink, Executor threads) {
        var queue = new OutputQueue<>(new SinkOutput(name, sink,
                lost -> newRecordWithoutKeys(Caller.MEMBER, "audit/Lost", "records=" + lost, null)),
                threads);
        metrics.counter("kvd_audit_lost_records_total",
                "Audit records that were dropped because their sink has failed or is too slow.",
                Map.of("sink", name), queue::lostCount);
        queues.add(queue);
        return queue;
    }

    /// Whether a request may get an audit record.
    public boolean covers(MessageLite request) {
        return AuditedCalls.covers(request, recordsAllWrites) && !queues.isEmpty();
    }

    /// Records a call that is [covered][#covers] and has succeeded.
    ///
    /// @param call such as `KV/Put`
    /// @param leaseKeys the keys of the lease that the call has revoked
    public void recordSuccess(Caller caller, String call, MessageLite request, MessageLite response,
            LeaseKeys leaseKeys) {
        var effect = new CallEffect(request, response, leaseKeys);
        if (recordsAllWrites || !effect.isOrdinaryWrite()) {
            publish(newRecord(caller, call, effect, OK), !effect.isOrdinaryWrite());
        }
    }

    /// Records a call that is [covered][#covers] and has failed.
    public void recordRefusal(Caller caller, String call, MessageLite request,
            KvException refusal) {
        var effect = new CallEffect(request, null, LeaseKeys.NONE);
        // A revocation that has timed out may still delete keys.
        if (recordsAllWrites || !effect.isOrdinaryWrite()
                || refusal.status() == StatusCode.UNAVAILABLE) {
            publish(newRecord(caller, call, effect, refusal.getMessage()), refusal);
        }
    }

    /// Records a change that is no call of etcd's API.
    ///
    /// @param refusal null if the change was made
    public void recordChange(Caller caller, String call, String detail, KvException refusal) {
        publish(newRecordWithoutKeys(caller, call, detail, refusal), refusal);
    }

    /// Records one of kvd's own calls that changes something.
    ///
    /// @param refusal null if the change was made
    public void recordChange(HttpExchange call, String user, String request, KvException refusal) {
        recordChange(new Caller(user, call.peer(), call.header("x-forwarded-for").orElse("")),
                call.path().substring(1), request, refusal);
    }

    /// Records a compaction that the member has made by itself.
    public void recordAutoCompaction(long revision) {
        recordChange(Caller.MEMBER, "KV/AutoCompact", "revision=" + revision, null);
    }

    /// Records the revocation of an expired lease.
    ///
    /// @param keys the keys that the revocation has deleted
    public void recordLeaseExpiry(LeaseRevokeRequest request, MessageLite response,
            LeaseKeys keys) {
        if (!queues.isEmpty() && (recordsAllWrites || keys.count() > 0)) {
            publish(newRecord(Caller.MEMBER, "Lease/Expire",
                    new CallEffect(request, response, keys), OK), false);
        }
    }

    private AuditRecord newRecord(Caller caller, String call, CallEffect effect, String result) {
        return new AuditRecord(Instant.ofEpochMilli(clock.unixMs()), memberName,
                truncate(caller.user()), truncate(caller.address()),
                truncate(caller.forwardedFor()), call, effect.keys(),
                effect.changedKeyCount(), truncate(effect.detail()), effect.revision(),
                truncate(result));
    }

    private AuditRecord newRecordWithoutKeys(Caller caller, String call, String detail,
            KvException refusal) {
        return newRecord(
                caller, call, new CallEffect(detail), refusal == null ? OK : refusal.getMessage());
    }

    private static String truncate(String text) {
        return text.length() <= MAX_TEXT_CHARS ? text : text.substring(0, MAX_TEXT_CHARS) + "...";
    }

    /// @param refusal null if the change was made
    private void publish(AuditRecord record, KvException refusal) {
        if (refusal == null || !queues.isEmpty() && refusalLimiter.tryAdmit(record, refusal)) {
            publish(record, refusal == null);
        }
    }

    /// @param important false for what comes in floods: writes, refusals and expired leases
    private void publish(AuditRecord record, boolean important) {
        queues.forEach(queue -> queue.offer(record, SinkOutput.sizeBytes(record), important));
    }
}
