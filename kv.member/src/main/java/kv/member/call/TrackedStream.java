package kv.member.call;

import com.google.protobuf.MessageLite;
import java.util.Set;
import java.util.function.Consumer;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.method.KvMethods;
import kv.api.method.MaintenanceMethods;
import kv.api.method.WatchMethods;
import kv.api.service.AdmittedStream;
import kv.api.service.CallContext;
import kv.api.service.EncodedMessage;
import kv.api.service.ReplyStream;
import kv.member.call.traffic.CallStage;
import kv.member.call.traffic.TrafficMeter;
import kv.member.call.traffic.TrafficSource;

/// A tracked call with a stream of responses. Each of its requests counts as one request in the
/// traffic, and its responses count for the key prefix of the latest request with a key.
///
/// A service must refuse a stream with [#fail]. A thrown exception would bypass the gate and reach
/// the protocol, and the stream would look cancelled.
///
/// @param <R> the response message
final class TrackedStream<R extends MessageLite> extends TrackedCall implements ReplyStream<R> {

    /// Response bytes are added to the traffic in batches of this size, because one event may go to
    /// many streams.
    private static final int COUNT_BATCH_BYTES = 4 << 10;
    /// Ends the trace of a stream that has neither completed nor failed.
    private static final KvException CANCELED =
            new KvException(StatusCode.CANCELED, "context canceled");

    /// The first pause of a stream that has used up its byte limit. It is shorter than the limit's
    /// burst of one second, so that the whole rate can be used.
    private static final long PAUSE_MS = 500;
    /// The further pauses while the byte limit is still used up. With equal pauses, the streams
    /// under one limit would keep their order, and the first would always take the refilled bytes.
    private static final long NEXT_PAUSE_MS = 310;
    /// The methods whose streams stay ready when a byte limit is used up. A snapshot and a range
    /// stream hold the store until they are sent, and a watch must still answer requests.
    private static final Set<String> NEVER_PAUSED = Set.of(MaintenanceMethods.SNAPSHOT.fullName(),
            KvMethods.RANGE_STREAM.fullName(), WatchMethods.WATCH.fullName());

    private final ServiceGate gate;
    private final ReplyStream<R> reply;
    /// The traffic counters of the event loop on which the call has arrived.
    private final TrafficMeter.Shard shard;
    /// Whether the time to send each response is measured.
    private final boolean timed;
    private final boolean pausable;
    /// The client and key prefix for which traffic is counted; null until the call is admitted.
    private volatile TrafficSource source;
    /// Response bytes not yet added to the traffic. Confined to the thread that sends.
    private long uncountedBytes;
    /// Why the latest request is refused; null if it is not. Confined to the event loop.
    private KvException limitRefusal;
    private volatile boolean paused;
    private volatile Runnable whenReady = () -> { };

    TrackedStream(GateAdapter adapter, CallContext context, String method, ReplyStream<R> reply) {
        super(context, adapter.origin(), method, null, adapter.gate().clock(),
                adapter.startTrace(context, method, true));
        this.gate = adapter.gate();
        this.reply = reply;
        shard = isExternal() ? gate.traffic().shard() : null;
        timed = origin() == CallOrigin.CLIENT && method.equals(WatchMethods.WATCH.fullName());
        pausable = !NEVER_PAUSED.contains(method);
    }

    /// @throws KvException if the call is refused
    AdmittedStream<R> open(Consumer<KvException> revoked) {
        try {
            gate.admit(this, true);
        } catch (KvException refusal) {
            gate.onCallEnd(this, refusal);
            throw refusal;
        }
        source = TrafficSource.of(user(), peer(), null);
        Runnable release = gate.superviseStream(this, revoked);
        return new AdmittedStream<>(this, this, this::onRequest, () -> {
            release.run();
            trace().end(CANCELED);
        });
    }

    private void onRequest(MessageLite request) {
        gate.recordInAudit(this, null, null);
        if (isExternal()) {
            source = source.next(request);
            try {
                limitRefusal = null;
                gate.limits().onStreamRequest(this, request);
            } catch (KvException refusal) {
                limitRefusal = refusal;
            }
            shard.countMessages(source, 1, request.getSerializedSize(), 0, limitRefusal != null);
        }
        trace().onRequest(request);
    }

    @Override
    public void checkLimits() {
        if (limitRefusal != null) {
            throw limitRefusal;
        }
    }

    /// If the byte limit is used up, checks again after a fixed pause, because the limit may also
    /// be changed or lifted.
    @Override
    public boolean maySendEvents() {
        return maySendEventsOrPause(PAUSE_MS);
    }

    private boolean maySendEventsOrPause(long pauseMs) {
        if (!isExternal() || !gate.limits().isOutOfBytes(this)) {
            return true;
        }
        if (!paused) {
            paused = true;
            gate.clock().after(pauseMs, () -> loop().execute(this::resume));
        }
        return false;
    }

    private void resume() {
        paused = false;
        if (!cancelled() && maySendEventsOrPause(NEXT_PAUSE_MS)) {
            whenReady.run();
        }
    }

    @Override
    public void next(R message) {
        long startNs = beginSending(message.getSerializedSize());
        reply.next(message);
        onSent(message, startNs);
    }

    @Override
    public void nextEncoded(EncodedMessage<R> message) {
        long startNs = beginSending(message.sizeBytes());
        reply.nextEncoded(message);
        onSent(message, startNs);
    }

    private long beginSending(int sizeBytes) {
        if (isExternal()) {
            gate.limits().onResponse(this, sizeBytes);
            uncountedBytes += sizeBytes;
            if (uncountedBytes >= COUNT_BATCH_BYTES) {
                countTraffic(false);
            }
        }
        return timed ? gate.clock().nowNs() : 0;
    }

    private void onSent(Object message, long startNs) {
        if (timed) {
            gate.watchSends().observe(message, gate.clock().nowNs() - startNs);
        }
        trace().onResponse();
    }

    @Override
    void countTraffic(boolean failed) {
        if (source == null) { // the refused opening counts as a request
            shard.countMessages(TrafficSource.of(user(), peer(), null), 1, 0, 0, failed);
        } else {
            shard.countMessages(source, 0, 0, uncountedBytes, failed);
            uncountedBytes = 0;
        }
    }

    @Override
    public void complete() {
        gate.onCallEnd(this, null);
        reply.complete();
    }

    @Override
    public void fail(KvException refusal) {
        // Only a range waits in the queues of reads, where a long wait shows an overload.
        if (method().equals(KvMethods.RANGE_STREAM.fullName())) {
            stages().enter(CallStage.SENDING);
        }
        gate.onCallEnd(this, refusal);
        reply.fail(gate.authorizer().redactForCaller(this, refusal));
    }

    @Override
    public boolean ready() {
        return reply.ready() && (!pausable || maySendEvents());
    }

    @Override
    public void onReady(Runnable action) {
        whenReady = action;
        reply.onReady(action);
    }

    @Override
    public int roomBytes() {
        return reply.roomBytes();
    }
}
