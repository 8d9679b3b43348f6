package kv.server.telemetry;

import com.google.protobuf.MessageLite;
import java.util.Optional;
import java.util.function.Consumer;
import kv.api.KvException;
import kv.api.service.CallContext;
import kv.api.service.EncodedMessage;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;

/// A reply that measures the time until the response.
///
/// @param <M> the response message
/// @param kind the histograms of the request type
/// @param call the context of the call
/// @param request the request, for the log
/// @param startNs the time at which the service was called
/// @param reply the reply of the protocol, which receives the response
record TimedReply<M extends MessageLite>(RequestTimes.Kind kind, CallContext call,
        MessageLite request, long startNs, Reply<M> reply) implements Reply<M> {

    /// Calls a service with a reply that measures the time. If the service throws an exception,
    /// that counts as an error response.
    static <M extends MessageLite> void time(RequestTimes.Kind kind, CallContext call,
            MessageLite request, Reply<M> reply, Consumer<Reply<M>> service) {
        var timed = new TimedReply<>(kind, call, request, kind.now(), reply);
        try {
            service.accept(timed);
        } catch (KvException refusal) {
            kind.refused(timed);
            throw refusal;
        }
    }

    @Override
    public void complete(M message) {
        reply.complete(message);
        long tookNs = kind.answered(startNs);
        if (kind.tells(tookNs)) {
            kind.tell(this, SlowCalls.count(message), message.getSerializedSize(), tookNs);
        }
    }

    @Override
    public void completeEncoded(EncodedMessage<M> message) {
        reply.completeEncoded(message);
        long tookNs = kind.answered(startNs);
        if (kind.tells(tookNs)) {
            kind.tell(this, message.keyCount(), message.sizeBytes(), tookNs);
        }
    }

    /// Does not measure how long the client takes to receive the parts.
    @Override
    public Optional<ReplyStream<M>> inParts(long sizeBytes, long keyCount) {
        Optional<ReplyStream<M>> parts = reply.inParts(sizeBytes, keyCount);
        if (parts.isPresent()) {
            long tookNs = kind.answered(startNs);
            if (kind.tells(tookNs)) {
                kind.tell(this, keyCount, sizeBytes, tookNs);
            }
        }
        return parts;
    }

    @Override
    public void fail(KvException refusal) {
        reply.fail(refusal);
        kind.refused(this);
    }
}
