package kv.member.call;

import com.google.protobuf.MessageLite;
import java.util.Optional;
import java.util.function.BiConsumer;
import kv.api.KvException;
import kv.api.service.CallContext;
import kv.api.service.EncodedMessage;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.member.call.traffic.CallStage;
import kv.member.call.traffic.TrafficMeter;
import kv.member.call.traffic.TrafficSource;
import kv.member.log.Log;

/// A tracked call with one request and one response.
///
/// @param <R> the response message
final class TrackedUnary<R extends MessageLite> extends TrackedCall implements Reply<R> {

    private static final Log LOG = Log.of(TrackedUnary.class);
    /// The response size from which sending is timed. A smaller response is sent too quickly to be
    /// worth reading the clock.
    private static final int MIN_TIMED_RESPONSE_BYTES = 16 << 10;

    private final ServiceGate gate;
    private final Reply<R> reply;
    private final BiConsumer<CallContext, Reply<R>> service;
    /// The traffic counters of the event loop on which the call has arrived.
    private final TrafficMeter.Shard shard;
    /// Whether [#begin] is running, so that the call has not waited for anything.
    private boolean arriving;
    private boolean admitted;
    private boolean responded;
    private boolean ended;
    private long responseBytes;
    private long responseKeyCount;
    private long tookNs;

    TrackedUnary(GateAdapter adapter, CallContext context, String method, MessageLite request,
            Reply<R> reply, BiConsumer<CallContext, Reply<R>> service) {
        super(context, adapter.origin(), method, request, adapter.gate().clock(),
                adapter.startTrace(context, method, false));
        this.gate = adapter.gate();
        this.reply = reply;
        this.service = service;
        shard = isExternal() ? gate.traffic().shard() : null;
    }

    void begin() {
        arriving = true;
        gate.authorizer().awaitLogin(this, request(), this::serve, this::fail);
        arriving = false;
    }

    private void serve() {
        try {
            gate.admit(this, true);
            admitted = true;
            stages().enter(CallStage.READ, arriving ? stages().startNs() : gate.clock().nowNs());
            trace().onRequest(request());
            service.accept(this, this);
        } catch (KvException refusal) {
            end(refusal);
            throw refusal;
        } catch (RuntimeException fault) {
            LOG.failure("a call has failed", fault);
            KvException refusal = toRefusal(fault);
            end(refusal);
            throw gate.authorizer().redactForCaller(this, refusal);
        }
    }

    @Override
    public void auditSuccess(MessageLite response) {
        gate.recordInAudit(this, response, null);
    }

    /// Records the call in the audit before responding, so that a client who has the response finds
    /// the record.
    @Override
    public void complete(R message) {
        auditSuccess(message);
        onResponse(message.getSerializedSize(), SlowCallLog.keyOrOperationCount(message));
        reply.complete(message);
        end(null);
    }

    @Override
    public void completeEncoded(EncodedMessage<R> message) {
        onResponse(message.sizeBytes(), message.keyCount());
        reply.completeEncoded(message);
        end(null);
    }

    @Override
    public Optional<ReplyStream<R>> inParts(long sizeBytes, long keyCount) {
        return reply.inParts(sizeBytes, keyCount).map(parts -> {
            onResponse(sizeBytes, keyCount);
            return new TrackedResponseParts<>(parts, this::end);
        });
    }

    @Override
    public void fail(KvException refusal) {
        end(refusal);
        reply.fail(gate.authorizer().redactForCaller(this, refusal));
    }

    private void onResponse(long sizeBytes, long keyCount) {
        stages().enter(CallStage.SENDING);
        responded = true;
        responseBytes = sizeBytes;
        responseKeyCount = keyCount;
        tookNs = stages().totalNs();
        trace().onResponse();
        if (isExternal()) {
            gate.limits().onResponse(this, sizeBytes);
        }
    }

    private void end(KvException refusal) {
        if (ended) {
            return;
        }
        ended = true;
        if (refusal != null || responseBytes >= MIN_TIMED_RESPONSE_BYTES) {
            stages().enter(CallStage.SENDING);
        }
        if (!responded) {
            tookNs = stages().totalNs();
        }
        gate.onCallEnd(this, refusal);
    }

    @Override
    void countTraffic(boolean failed) {
        shard.countCall(TrafficSource.of(user(), peer(), request()), method(),
                request().getSerializedSize(), responseBytes, failed, stages());
    }

    /// Whether the call has reached its service.
    boolean wasAdmitted() {
        return admitted;
    }

    /// Whether the service had a response, even if the client has not received all of it.
    boolean hasResponded() {
        return responded;
    }

    long responseBytes() {
        return responseBytes;
    }

    /// The number of keys that the response reports.
    long responseKeyCount() {
        return responseKeyCount;
    }

    /// The time from the arrival to the response or the error. As in etcd, it does not include the
    /// time that the client takes to receive the response.
    long tookNs() {
        return tookNs;
    }
}
