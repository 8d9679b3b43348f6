package kv.server.telemetry;

import com.google.protobuf.MessageLite;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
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

/// Logs client requests that took longer than `--warning-unary-request-duration`, with etcd's
/// message and fields. At level `debug` it logs all of them. Any thread.
///
/// @param clock provides the time at which a request has arrived, for the log
/// @param limitNs duration in nanoseconds above which a request is logged
/// @param lines bounds the warnings, which would deepen an overload
record SlowCalls(Clock clock, long limitNs, Sampler lines) {

    private static final Log LOG = Log.of(SlowCalls.class);

    /// Whether a request of this duration must be logged.
    boolean tells(long tookNs) {
        return LOG.debugs() || tookNs > limitNs && lines.takes(clock.nowNs());
    }

    /// Logs a request.
    ///
    /// @param method such as `/etcdserverpb.KV/Put`
    /// @param keys number of keys in the response
    /// @param sizeBytes size of the response; 0 if the request failed
    void tell(String method, TimedReply<?> call, long keys, long sizeBytes, long tookNs) {
        MessageLite request = call.request();
        Level level = tookNs > limitNs ? Level.WARNING : Level.DEBUG;
        LOG.write(level, "request stats",
                "start time", Instant.ofEpochMilli(clock.unixMs() - tookNs / 1_000_000),
                "time spent", Duration.ofNanos(tookNs),
                "remote", call.call().peer(),
                "response type", method,
                "request count", count(request),
                "request size", request.getSerializedSize(),
                "response count", keys,
                "response size", sizeBytes,
                "request content", content(request));
    }

    /// The number of keys or operations that a message reports.
    static long count(MessageLite message) {
        return switch (message) {
            case PutRequest put -> 1;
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
