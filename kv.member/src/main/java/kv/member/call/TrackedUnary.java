package kv.member.call;

import com.google.protobuf.MessageLite;
import java.util.Optional;
import java.util.function.BiConsumer;
import kv.api.KvException;
import kv.api.service.CallContext;
import kv.api.service.EncodedMessage;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.member.call.traffic.Source;
import kv.member.call.traffic.Stage;
import kv.member.call.traffic.Traffic;
import kv.member.log.Log;

/// A tracked call with one request and one response.
///
/// @param <R> the response message
final class TrackedUnary<R extends MessageLite> extends TrackedCall implements Reply<R> {

    private static final Log LOG = Log.of(TrackedUnary.class);
    /// The response size from which sending is timed. A smaller response is sent too quickly to be
    /// worth reading the clock.
    private static final int TIMED_BYTES = 16 << 10;

    private final Gate gate;
    private final Reply<R> reply;
    private final BiConsumer<CallContext, Reply<R>> service;
    /// The traffic counters of the event loop on which the call has arrived.
    private final Traffic.Shard shard;
    /// Whether [#begin] is running, so that the call has not waited for anything.
    private boolean arriving;
    private boolean admitted;
    private boolean responded;
    private boolean ended;
    private long responseBytes;
    private long responseKeys;
    private long tookNs;

    TrackedUnary(Entrance entrance, CallContext context, String method, MessageLite request,
            Reply<R> reply, BiConsumer<CallContext, Reply<R>> service) {
        super(context, entrance.origin(), method, request, entrance.gate().clock(),
                entrance.trace(context, method, false));
        this.gate = entrance.gate();
        this.reply = reply;
        this.service = service;
        shard = external() ? gate.traffic().shard() : null;
    }

    void begin() {
        arriving = true;
        gate.access().awaitLogin(this, request(), this::serve, this::fail);
        arriving = false;
    }

    private void serve() {
        try {
            gate.admit(this, true);
            admitted = true;
            stages().enter(Stage.READ, arriving ? stages().startNs() : gate.clock().nowNs());
            trace().request(request());
            service.accept(this, this);
        } catch (KvException refusal) {
            end(refusal);
            throw refusal;
        } catch (RuntimeException fault) {
            LOG.failure("a call has failed", fault);
            KvException refusal = refusal(fault);
            end(refusal);
            throw gate.access().shown(this, refusal);
        }
    }

    @Override
    public void done(MessageLite response) {
        gate.record(this, response, null);
    }

    /// Records the call in the audit before responding, so that a client who has the response finds
    /// the record.
    @Override
    public void complete(R message) {
        done(message);
        respond(message.getSerializedSize(), SlowLog.count(message));
        reply.complete(message);
        end(null);
    }

    @Override
    public void completeEncoded(EncodedMessage<R> message) {
        respond(message.sizeBytes(), message.keyCount());
        reply.completeEncoded(message);
        end(null);
    }

    @Override
    public Optional<ReplyStream<R>> inParts(long sizeBytes, long keyCount) {
        return reply.inParts(sizeBytes, keyCount).map(parts -> {
            respond(sizeBytes, keyCount);
            return new SentParts<>(parts, this::end);
        });
    }

    @Override
    public void fail(KvException refusal) {
        end(refusal);
        reply.fail(gate.access().shown(this, refusal));
    }

    private void respond(long sizeBytes, long keyCount) {
        stages().enter(Stage.SENDING);
        responded = true;
        responseBytes = sizeBytes;
        responseKeys = keyCount;
        tookNs = stages().totalNs();
        trace().response();
        if (external()) {
            gate.limits().sent(this, sizeBytes);
        }
    }

    private void end(KvException refusal) {
        if (ended) {
            return;
        }
        ended = true;
        if (refusal != null || responseBytes >= TIMED_BYTES) {
            stages().enter(Stage.SENDING);
        }
        if (!responded) {
            tookNs = stages().totalNs();
        }
        gate.ended(this, refusal);
    }

    @Override
    void countTraffic(boolean failed) {
        shard.countCall(Source.of(user(), peer(), request()), method(),
                request().getSerializedSize(), responseBytes, failed, stages());
    }

    /// Whether the call has reached its service.
    boolean admitted() {
        return admitted;
    }

    /// Whether the service had a response, even if the client has not received all of it.
    boolean responded() {
        return responded;
    }

    long responseBytes() {
        return responseBytes;
    }

    /// The number of keys that the response reports.
    long responseKeys() {
        return responseKeys;
    }

    /// The time from the arrival to the response or the error. As in etcd, it does not include the
    /// time that the client takes to receive the response.
    long tookNs() {
        return tookNs;
    }
}
