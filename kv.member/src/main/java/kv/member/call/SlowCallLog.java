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
import kv.member.loop.Clock;
import kv.member.loop.TokenBucket;

/// Logs the calls that took longer than `--warning-unary-request-duration`, with etcd's message and
/// fields. At level `debug` it logs all of them. Any thread.
public final class SlowCallLog {

    private static final Log LOG = Log.of(SlowCallLog.class);
    private static final int BURST_LINES = 100;

    private final Clock clock;
    private final long thresholdNs;
    /// Limits the rate of warnings about slow calls, because logging each one would worsen an
    /// overload.
    private final TokenBucket warningSampler;

    /// @param thresholdNs the duration above which a call is slow
    public SlowCallLog(Clock clock, long thresholdNs) {
        this.clock = clock;
        this.thresholdNs = thresholdNs;
        warningSampler = TokenBucket.oneASecond(BURST_LINES, clock.nowNs());
    }

    void observe(TrackedUnary<?> call) {
        boolean slow = call.tookNs() > thresholdNs;
        if (LOG.debugs() || slow && LOG.warns() && warningSampler.tryUse(clock.nowNs())) {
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
                "request count", keyOrOperationCount(request),
                "request size", request.getSerializedSize(),
                "response count", call.responseKeyCount(),
                "response size", call.responseBytes(),
                "request content", content(request));
    }

    /// The number of keys or operations that a message reports.
    static long keyOrOperationCount(MessageLite message) {
        return switch (message) {
            case PutRequest request -> 1;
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
