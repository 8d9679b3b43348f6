package kv.member.call;

import com.google.protobuf.MessageLite;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.DeleteRangeResponse;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.member.log.Log;
import kv.member.log.RequestText;
import kv.member.log.Sampler;
import kv.member.loop.Clock;

/// Logs the calls that took longer than `--warning-unary-request-duration`, with etcd's message and
/// fields. At level `debug` it logs all of them. Any thread.
public final class SlowLog {

    private static final Log LOG = Log.of(SlowLog.class);

    private final Clock clock;
    private final long limitNs;
    /// Limits the rate of warnings about slow calls, because logging each one would worsen an
    /// overload.
    private final Sampler lines = new Sampler();

    /// @param limitNs the duration above which a call is slow
    public SlowLog(Clock clock, long limitNs) {
        this.clock = clock;
        this.limitNs = limitNs;
    }

    void observe(TrackedUnary<?> call) {
        boolean slow = call.tookNs() > limitNs;
        if (LOG.debugs() || slow && LOG.warns() && lines.takes(call.stages().sinceNs())) {
            write(slow ? Level.WARNING : Level.DEBUG, call);
        }
    }

    private void write(Level level, TrackedUnary<?> call) {
        MessageLite request = call.request();
        long ageMs = TimeUnit.NANOSECONDS.toMillis(call.stages().totalNs());
        LOG.write(level, "request stats",
                "start time", Instant.ofEpochMilli(clock.unixMs() - ageMs),
                "time spent", Duration.ofNanos(call.tookNs()),
                "remote", call.peer(),
                "response type", "/" + call.method(),
                "request count", count(request),
                "request size", request.getSerializedSize(),
                "response count", call.responseKeys(),
                "response size", call.responseBytes(),
                "request content", content(request));
    }

    /// The number of keys or operations that a message reports.
    static long count(MessageLite message) {
        return switch (message) {
            case PutRequest _ -> 1;
            case TxnRequest txn -> txn.getSuccessCount() + txn.getFailureCount();
            case RangeResponse range -> range.getCount();
            case DeleteRangeResponse deleted -> deleted.getDeleted();
            default -> 0;
        };
    }

    /// Formats the keys in a request without their values. The result is empty for other requests,
    /// which may contain passwords.
    private static String content(MessageLite request) {
        return switch (request) {
            case PutRequest put -> RequestText.of(put);
            case RangeRequest range -> RequestText.of(range);
            case DeleteRangeRequest range -> RequestText.of(range);
            case TxnRequest txn -> RequestText.of(txn);
            default -> "";
        };
    }
}
