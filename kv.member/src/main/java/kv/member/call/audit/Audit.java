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
public final class Audit {
    private static final int MAX_TEXT_CHARS = 512;
    private static final String OK = "ok";

    private final String member;
    private final boolean writes;
    private final Clock clock;
    private final MetricRegistry metrics;
    private final Refusals refusals;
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

    /// @param member the member's name
    /// @param writes whether to record all writes
    /// @param maxBytes the total size of the audit files, of which failed calls may fill a fraction
    ///     each hour
    public Audit(
            String member, boolean writes, long maxBytes, Clock clock, MetricRegistry metrics) {
        this.member = member;
        this.writes = writes;
        this.clock = clock;
        this.metrics = metrics;
        refusals = new Refusals(maxBytes, clock, metrics,
                count -> changed(Caller.MEMBER, "audit/Omitted", "refusals=" + count, null));
    }

    /// Adds a sink. The caller closes its queue, which closes the sink.
    ///
    /// @param threads runs the sink
    public OutputQueue<AuditRecord> add(String name, AuditSink sink, Executor threads) {
        var queue = new OutputQueue<>(new SinkOutput(name, sink,
                lost -> plain(Caller.MEMBER, "audit/Lost", "records=" + lost, null)), threads);
        metrics.counter("kvd_audit_lost_records_total",
                "Audit records that were dropped because their sink has failed or is too slow.",
                Map.of("sink", name), queue::lost);
        queues.add(queue);
        return queue;
    }

    /// Whether a request may get an audit record.
    public boolean covers(MessageLite request) {
        return AuditedCalls.covers(request, writes) && !queues.isEmpty();
    }

    /// Records a call that is [covered][#covers] and has succeeded.
    ///
    /// @param call such as `KV/Put`
    /// @param leaseKeys the keys of the lease that the call has revoked
    public void served(Caller caller, String call, MessageLite request, MessageLite response,
            LeaseKeys leaseKeys) {
        var effect = new Effect(request, response, leaseKeys);
        if (writes || !effect.ordinary()) {
            publish(record(caller, call, effect, OK), !effect.ordinary());
        }
    }

    /// Records a call that is [covered][#covers] and has failed.
    public void refused(Caller caller, String call, MessageLite request, KvException refusal) {
        var effect = new Effect(request, null, LeaseKeys.NONE);
        // A revocation that has timed out may still delete keys.
        if (writes || !effect.ordinary() || refusal.status() == StatusCode.UNAVAILABLE) {
            publish(record(caller, call, effect, refusal.getMessage()), refusal);
        }
    }

    /// Records a change that is no call of etcd's API.
    ///
    /// @param refusal null if the change was made
    public void changed(Caller caller, String call, String detail, KvException refusal) {
        publish(plain(caller, call, detail, refusal), refusal);
    }

    /// Records one of kvd's own calls that changes something.
    ///
    /// @param refusal null if the change was made
    public void changed(HttpExchange call, String user, String request, KvException refusal) {
        changed(new Caller(user, call.peer(), call.header("x-forwarded-for").orElse("")),
                call.path().substring(1), request, refusal);
    }

    /// Records a compaction that the member has made by itself.
    public void compacted(long revision) {
        changed(Caller.MEMBER, "KV/AutoCompact", "revision=" + revision, null);
    }

    /// Records the revocation of an expired lease.
    ///
    /// @param keys the keys that the revocation has deleted
    public void expired(LeaseRevokeRequest request, MessageLite response, LeaseKeys keys) {
        if (!queues.isEmpty() && (writes || keys.count() > 0)) {
            publish(record(Caller.MEMBER, "Lease/Expire", new Effect(request, response, keys), OK),
                    false);
        }
    }

    private AuditRecord record(Caller caller, String call, Effect effect, String result) {
        return new AuditRecord(Instant.ofEpochMilli(clock.unixMs()), member, cut(caller.user()),
                cut(caller.address()), cut(caller.forwardedFor()), call, effect.keys(),
                effect.changed(), cut(effect.detail()), effect.revision(), cut(result));
    }

    private AuditRecord plain(Caller caller, String call, String detail, KvException refusal) {
        return record(
                caller, call, new Effect(detail), refusal == null ? OK : refusal.getMessage());
    }

    private static String cut(String text) {
        return text.length() <= MAX_TEXT_CHARS ? text : text.substring(0, MAX_TEXT_CHARS) + "...";
    }

    /// @param refusal null if the change was made
    private void publish(AuditRecord record, KvException refusal) {
        if (refusal == null || !queues.isEmpty() && refusals.keeps(record, refusal)) {
            publish(record, refusal == null);
        }
    }

    /// @param important false for what comes in floods: writes, refusals and expired leases
    private void publish(AuditRecord record, boolean important) {
        queues.forEach(queue -> queue.offer(record, SinkOutput.sizeBytes(record), important));
    }
}
