package kv.member.call;

import com.google.protobuf.MessageLite;
import java.util.Optional;
import java.util.function.BiConsumer;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.service.CallContext;
import kv.api.service.EncodedMessage;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.member.command.LeaseKeys;
import kv.member.command.Stage;
import kv.member.traffic.Source;

/// A call with one response. One thread at a time has it.
///
/// @param <R> the response message
final class TrackedUnary<R extends MessageLite> extends TrackedCall implements Reply<R> {
    /// A smaller response is sent too quickly to be worth a look at the clock.
    private static final int TIMED_BYTES = 16 << 10;

    private final MessageLite request;
    private final Reply<R> reply;
    private final BiConsumer<CallContext, Reply<R>> service;
    /// Whether [#begin] is running, so that the call has not waited for anything.
    private boolean arriving;
    private boolean ended;
    private boolean recorded;
    private LeaseKeys leaseKeys = LeaseKeys.NONE;

    TrackedUnary(TrackingGate gate, CallContext call, String method, MessageLite request,
            Reply<R> reply, BiConsumer<CallContext, Reply<R>> service) {
        super(gate, call, method);
        this.request = request;
        this.reply = reply;
        this.service = service;
    }

    @Override
    public MessageLite request() {
        return request;
    }

    void begin() {
        arriving = true;
        gate().checks().begin(this, request, this::admit, this::fail);
        arriving = false;
    }

    /// Checks the call and passes it on. Called when its login is known.
    private void admit() {
        identify();
        try {
            gate().checks().admit(this, request);
            askAdmission();
            if (arriving) {
                stages().enter(Stage.READ, stages().startNs());
            } else {
                stages().enter(Stage.READ);
            }
            service.accept(this, this);
        } catch (RuntimeException thrown) {
            record(thrown instanceof KvException refusal ? refusal : new KvException(
                    StatusCode.UNKNOWN, "internal error: " + thrown.getMessage()));
            end(0, true);
            throw thrown;
        }
    }

    @Override
    public void revoking(LeaseKeys keys) {
        leaseKeys = keys;
    }

    @Override
    public void done(MessageLite response) {
        if (!recorded) {
            recorded = true;
            audit(request, response, leaseKeys);
        }
    }

    private void record(KvException refusal) {
        if (!recorded) {
            recorded = true;
            audit(request, refusal);
        }
    }

    /// The record comes first, so that a client who has the response finds it.
    @Override
    public void complete(R message) {
        done(message);
        int sizeBytes = message.getSerializedSize();
        beginSending(sizeBytes);
        reply.complete(message);
        end(sizeBytes, false);
    }

    @Override
    public void completeEncoded(EncodedMessage<R> message) {
        beginSending(message.sizeBytes());
        reply.completeEncoded(message);
        end(message.sizeBytes(), false);
    }

    @Override
    public Optional<ReplyStream<R>> inParts(long sizeBytes, long keyCount) {
        return reply.inParts(sizeBytes, keyCount).map(parts -> {
            beginSending(sizeBytes);
            return new SentParts<>(parts, failed -> end(sizeBytes, failed));
        });
    }

    @Override
    public void fail(KvException refusal) {
        record(refusal);
        reply.fail(refusal);
        end(0, true);
    }

    private void beginSending(long sizeBytes) {
        stages().enter(Stage.SENDING);
        admission().sent(this, sizeBytes);
    }

    private void end(long sentBytes, boolean failed) {
        if (ended) {
            return;
        }
        ended = true;
        if (shard() != null) {
            if (failed || sentBytes >= TIMED_BYTES) {
                stages().enter(Stage.SENDING);
            } else if (request.getSerializedSize() < TIMED_BYTES) {
                gate().parts().smallCalls().note(peer(), stages().sinceNs());
            }
            shard().countCall(Source.of(user(), peer(), request), method(),
                    request.getSerializedSize(), sentBytes, failed, stages());
        }
    }
}
