package kv.plugin.protocol.gateway.call;

import com.google.protobuf.MessageLite;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import kv.api.KvException;
import kv.api.method.Route;
import kv.api.service.EncodedMessage;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.api.spi.http.HttpExchange;
import kv.plugin.protocol.gateway.json.RequestReader;
import kv.plugin.protocol.gateway.json.ResponseWriter;

/// A call with one request and one response.
///
/// @param <R> the response message
public final class UnaryCall<R extends MessageLite> extends GatewayCall implements Reply<R> {

    private final LargeResponses memory;
    private final AtomicLong counted = new AtomicLong();

    private UnaryCall(HttpExchange exchange, LargeResponses memory) {
        super(exchange);
        this.memory = memory;
    }

    /// Handles one request. Called on the connection's event loop.
    ///
    /// @param memory limits large responses
    /// @throws KvException if the headers or the body are malformed
    public static <Q extends MessageLite, R extends MessageLite> void serve(
            HttpExchange exchange, Route.OfUnary<?, Q, R> route, LargeResponses memory) {
        var call = new UnaryCall<R>(exchange, memory);
        Q request = RequestReader.only(route.method().requests(), exchange.body());
        call.ignoreMessages();
        call.serve(() -> route.call(call, request, call));
    }

    @Override
    public void complete(R message) {
        answer(message.getSerializedSize(), () -> message);
    }

    @Override
    public void completeEncoded(EncodedMessage<R> message) {
        answer(message.sizeBytes(), message::decode);
    }

    @Override
    public Optional<ReplyStream<R>> inParts(long sizeBytes, long keyCount) {
        if (cancelled()) {
            // No parts are read for a cancelled call, but its client may still wait for a response.
            return Optional.empty();
        }
        return Optional.of(new PartedBody<>(this, memory));
    }

    private void answer(long sizeBytes, Supplier<R> message) {
        if (sizeBytes < LargeResponses.SMALL_BYTES) {
            if (end()) {
                Responses.answer(exchange, message.get());
            }
            return;
        }
        long needed;
        try {
            needed = memory.take(sizeBytes);
        } catch (KvException tooLarge) {
            refuse(tooLarge);
            return;
        }
        byte[] json = end() ? ResponseWriter.message(message.get()) : new byte[0];
        memory.replace(needed, json.length);
        counted.set(json.length);
        if (json.length > 0) {
            PiecewiseBody.send(exchange, json, this::release);
        }
    }

    private void release() {
        memory.replace(counted.getAndSet(0), 0);
    }

    @Override
    public void fail(KvException refusal) {
        refuse(refusal);
    }

    @Override
    void refuse(KvException refusal) {
        if (end()) {
            Responses.refuse(exchange, refusal);
        }
    }

    /// Cancels the call but does not end it, because a client that has only closed its sending half
    /// still reads the response.
    @Override
    void clientLeft() {
        cancel();
        release();
    }
}
