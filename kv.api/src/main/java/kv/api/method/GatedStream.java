package kv.api.method;

import com.google.protobuf.MessageLite;
import java.util.Optional;
import java.util.concurrent.Executor;
import kv.api.KvException;
import kv.api.service.CallContext;
import kv.api.service.ClientCall;
import kv.api.service.EncodedMessage;
import kv.api.service.ReplyStream;

/// A streaming call of a [GatedService]. Like a protocol for its [Route], it notifies the gate when
/// the stream has ended, and ends the stream when the gate revokes it.
///
/// @param call the caller's context
/// @param reply the caller's receiver of responses
/// @param gateCancellation cancelled when the stream has ended for any reason
/// @param serviceCancellation cancelled when the caller or the gate has ended the stream
/// @param <R> the response message
record GatedStream<R extends MessageLite>(
        CallContext call, ReplyStream<R> reply, ClientCall gateCancellation,
        ClientCall serviceCancellation) implements StreamCall, ReplyStream<R> {

    static <R extends MessageLite> GatedStream<R> of(CallContext call, ReplyStream<R> reply) {
        var stream = new GatedStream<>(call, reply, ClientCall.unlimited(), ClientCall.unlimited());
        call.onCancel(() -> {
            stream.gateCancellation.cancel();
            stream.serviceCancellation.cancel();
        });
        return stream;
    }

    @Override
    public void revoke(KvException refusal) {
        fail(refusal);
        serviceCancellation.cancel();
    }

    @Override
    public void onEnd(Runnable action) {
        gateCancellation.onCancel(action);
    }

    @Override
    public boolean cancelled() {
        return serviceCancellation.cancelled() || call.cancelled();
    }

    @Override
    public void onCancel(Runnable action) {
        serviceCancellation.onCancel(action);
    }

    @Override
    public void complete() {
        if (markEnded()) {
            reply.complete();
        }
    }

    @Override
    public void fail(KvException refusal) {
        if (markEnded()) {
            reply.fail(refusal);
        }
    }

    /// Marks the stream as ended for the gate, and returns whether it was still open.
    private boolean markEnded() {
        boolean open = !gateCancellation.cancelled();
        gateCancellation.cancel();
        return open;
    }

    @Override
    public boolean ready() {
        return reply.ready();
    }

    @Override
    public void onReady(Runnable action) {
        reply.onReady(action);
    }

    @Override
    public int roomBytes() {
        return reply.roomBytes();
    }

    @Override
    public void next(R message) {
        reply.next(message);
    }

    @Override
    public void nextEncoded(EncodedMessage<R> message) {
        reply.nextEncoded(message);
    }

    @Override
    public Executor loop() {
        return call.loop();
    }

    @Override
    public long deadlineNs() {
        return call.deadlineNs();
    }

    @Override
    public Optional<String> metadata(String key) {
        return call.metadata(key);
    }

    @Override
    public String peer() {
        return call.peer();
    }

    @Override
    public Optional<String> commonName() {
        return call.commonName();
    }

    @Override
    public boolean internal() {
        return call.internal();
    }

    @Override
    public <T> Optional<T> attachment(Class<T> type) {
        return call.attachment(type);
    }
}
