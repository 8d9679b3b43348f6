package kv.api.method;

import com.google.protobuf.MessageLite;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.service.CallContext;
import kv.api.service.ClientCall;
import kv.api.service.EncodedMessage;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;

/// The unfinished calls of a program in the server's process. A remote client learns of the
/// server's stop from its connection, whereas these calls must be ended one by one. Any thread.
final class OpenCalls {

    private final Map<CallContext, Consumer<KvException>> failActions = new IdentityHashMap<>();
    private int sizeAfterSweep;

    /// Registers a unary call until the returned reply is completed.
    ///
    /// @param call an object that no other call shares
    <R extends MessageLite> Reply<R> track(CallContext call, Reply<R> reply) {
        var tracked = new TrackedReply<>(call, reply);
        put(call, tracked::fail);
        return tracked;
    }

    /// Registers a stream until it ends. This uses the stream's only action for its end.
    void track(GatedStream<?> stream) {
        put(stream, stream::revoke);
        stream.onEnd(() -> remove(stream));
    }

    /// Ends each call with `server stopped`, after the replies that its loop has already queued.
    void failAll() {
        copyFailActions().forEach((call, fail) -> {
            Runnable end = () -> fail.accept(new KvException(ErrorCode.STOPPED));
            try {
                call.loop().execute(end);
            } catch (OutOfMemoryError noThread) {
                end.run(); // only an idle loop needs a new thread, so no reply is overtaken
            }
        });
    }

    private synchronized Map<CallContext, Consumer<KvException>> copyFailActions() {
        return new IdentityHashMap<>(failActions);
    }

    private synchronized void put(CallContext call, Consumer<KvException> fail) {
        // A service may drop a cancelled call without a reply.
        if (failActions.size() > 2 * sizeAfterSweep) {
            failActions.keySet().removeIf(CallContext::cancelled);
            sizeAfterSweep = failActions.size();
        }
        failActions.put(call, fail);
    }

    private synchronized void remove(CallContext call) {
        failActions.remove(call);
    }

    /// Passes on only the first end of a unary call: that of its service, or that of the stop.
    private final class TrackedReply<R extends MessageLite> implements Reply<R> {

        private final CallContext call;
        private final Reply<R> reply;
        private final AtomicBoolean ended = new AtomicBoolean();

        TrackedReply(CallContext call, Reply<R> reply) {
            this.call = call;
            this.reply = reply;
        }

        @Override
        public void complete(R message) {
            if (markEnded()) {
                reply.complete(message);
            }
        }

        @Override
        public void completeEncoded(EncodedMessage<R> message) {
            if (markEnded()) {
                reply.completeEncoded(message);
            }
        }

        @Override
        public Optional<ReplyStream<R>> inParts(long sizeBytes, long keyCount) {
            if (ended.get()) {
                return Optional.empty();
            }
            return reply.inParts(sizeBytes, keyCount).map(parts -> {
                markEnded();
                // GatedStream.of would take the call's only action for a cancellation.
                var stream = new GatedStream<>(
                        call, parts, ClientCall.unlimited(), ClientCall.unlimited());
                track(stream);
                return stream;
            });
        }

        @Override
        public void fail(KvException refusal) {
            if (markEnded()) {
                reply.fail(refusal);
            }
        }

        private boolean markEnded() {
            remove(call);
            return !ended.getAndSet(true);
        }
    }
}
