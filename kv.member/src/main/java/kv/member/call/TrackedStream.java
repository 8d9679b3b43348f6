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
import kv.member.call.traffic.Source;
import kv.member.call.traffic.Traffic;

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
    private static final int PORTION_BYTES = 4 << 10;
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

    private final Gate gate;
    private final ReplyStream<R> reply;
    /// The traffic counters of the event loop on which the call has arrived.
    private final Traffic.Shard shard;
    /// Whether the time to send each response is measured.
    private final boolean timed;
    private final boolean pauses;
    /// The client and key prefix for which traffic is counted; null until the call is admitted.
    private volatile Source source;
    /// Response bytes not yet added to the traffic. Confined to the thread that sends.
    private long uncountedBytes;
    /// Why the latest request is refused; null if it is not. Confined to the event loop.
    private KvException overLimit;
    private volatile boolean paused;
    private volatile Runnable whenReady = () -> { };

    TrackedStream(Entrance entrance, CallContext context, String method, ReplyStream<R> reply) {
        super(context, entrance.origin(), method, null, entrance.gate().clock(),
                entrance.trace(context, method, true));
        this.gate = entrance.gate();
        this.reply = reply;
        shard = external() ? gate.traffic().shard() : null;
        timed = origin() == CallOrigin.CLIENT && method.equals(WatchMethods.WATCH.fullName());
        pauses = !NEVER_PAUSED.contains(method);
    }

    /// @throws KvException if the call is refused
    AdmittedStream<R> open(Consumer<KvException> revoked) {
        try {
            gate.admit(this, true);
        } catch (KvException refusal) {
            gate.ended(this, refusal);
            throw refusal;
        }
        source = Source.of(user(), peer(), null);
        Runnable release = gate.supervise(this, revoked);
        return new AdmittedStream<>(this, this, this::received, () -> {
            release.run();
            trace().end(CANCELED);
        });
    }

    private void received(MessageLite request) {
        gate.record(this, null, null);
        if (external()) {
            source = source.next(request);
            try {
                overLimit = null;
                gate.limits().received(this, request);
            } catch (KvException refusal) {
                overLimit = refusal;
            }
            shard.countMessages(source, 1, request.getSerializedSize(), 0, overLimit != null);
        }
        trace().request(request);
    }

    @Override
    public void checkLimits() {
        if (overLimit != null) {
            throw overLimit;
        }
    }

    /// If the byte limit is used up, checks again after a fixed pause, because the limit may also
    /// be changed or lifted.
    @Override
    public boolean takesEvents() {
        return takesEventsOrPauses(PAUSE_MS);
    }

    private boolean takesEventsOrPauses(long pauseMs) {
        if (!external() || !gate.limits().outOfBytes(this)) {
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
        if (!cancelled() && takesEventsOrPauses(NEXT_PAUSE_MS)) {
            whenReady.run();
        }
    }

    @Override
    public void next(R message) {
        long startNs = beginSending(message.getSerializedSize());
        reply.next(message);
        sent(message, startNs);
    }

    @Override
    public void nextEncoded(EncodedMessage<R> message) {
        long startNs = beginSending(message.sizeBytes());
        reply.nextEncoded(message);
        sent(message, startNs);
    }

    private long beginSending(int sizeBytes) {
        if (external()) {
            gate.limits().sent(this, sizeBytes);
            uncountedBytes += sizeBytes;
            if (uncountedBytes >= PORTION_BYTES) {
                countTraffic(false);
            }
        }
        return timed ? gate.clock().nowNs() : 0;
    }

    private void sent(Object message, long startNs) {
        if (timed) {
            gate.watchTimes().observe(message, gate.clock().nowNs() - startNs);
        }
        trace().response();
    }

    @Override
    void countTraffic(boolean failed) {
        if (source == null) { // the refused opening counts as a request
            shard.countMessages(Source.of(user(), peer(), null), 1, 0, 0, failed);
        } else {
            shard.countMessages(source, 0, 0, uncountedBytes, failed);
            uncountedBytes = 0;
        }
    }

    @Override
    public void complete() {
        gate.ended(this, null);
        reply.complete();
    }

    @Override
    public void fail(KvException refusal) {
        gate.ended(this, refusal);
        reply.fail(gate.access().shown(this, refusal));
    }

    @Override
    public boolean ready() {
        return reply.ready() && (!pauses || takesEvents());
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
