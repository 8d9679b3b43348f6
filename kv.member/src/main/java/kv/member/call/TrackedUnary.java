package kv.member.call;

import com.google.protobuf.MessageLite;
import java.util.Optional;
import java.util.function.BiConsumer;
import kv.api.KvException;
import kv.api.service.CallContext;
import kv.api.service.EncodedMessage;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.member.command.LeaseKeys;
import kv.member.command.Stage;
import kv.member.log.Log;
import kv.member.traffic.Source;

/// A call with one response. One thread at a time has it.
///
/// @param <R> the response message
final class TrackedUnary<R extends MessageLite> extends TrackedCall implements Reply<R>, Runnable {
    private static final Log LOG = Log.of(TrackedUnary.class);
    /// A smaller response is sent too quickly to be worth a look at the clock.
    private static final int TIMED_BYTES = 16 << 10;

    private final MessageLite request;
    private final Reply<R> reply;
    private final BiConsumer<CallContext, Reply<R>> service;
    /// Whether [#begin] is running, so that the call has not waited for anything.
    private boolean arriving;
    /// Whether [#admit] is running, whose caller expects the exceptions of the service.
    private boolean admitting;
    private RuntimeException thrown;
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
            admitting = true;
            admission().schedule(this, this);
        } catch (RuntimeException e) {
            thrown = e;
        }
        admitting = false;
        if (thrown != null) {
            record(asRefusal(thrown));
            end(0, true);
            throw thrown;
        }
    }

    /// Runs the service.
    @Override
    public void run() {
        if (arriving) {
            stages().enter(Stage.READ, startNs());
        } else {
            stages().enter(Stage.READ);
        }
        try {
            service.accept(this, this);
        } catch (RuntimeException e) {
            if (admitting) {
                thrown = e;
                return;
            }
            if (!(e instanceof KvException)) {
                LOG.failure("a call has failed", e);
            }
            fail(asRefusal(e));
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
        admission().ended(this);
        if (shard() != null) {
            if (failed || sentBytes >= TIMED_BYTES) {
                stages().enter(Stage.SENDING);
            }
            shard().countCall(Source.of(user(), peer(), request), method(),
                    request.getSerializedSize(), sentBytes, failed, stages());
        }
    }
}
