package kv.plugin.protocol.gateway.call;

import com.google.protobuf.MessageLite;
import java.util.Optional;
import java.util.function.Supplier;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.meter.GrpcMethodMetrics;
import kv.api.method.ElementLimit;
import kv.api.method.Route;
import kv.api.service.EncodedMessage;
import kv.api.service.Reply;
import kv.api.service.ReplyStream;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.memory.MemoryBudget;
import kv.plugin.protocol.gateway.json.RequestReader;
import kv.plugin.protocol.gateway.json.ResponseWriter;

/// A call with one request and one response.
///
/// @param <R> the response message
public final class UnaryCall<R extends MessageLite> extends GatewayCall implements Reply<R> {

    /// Larger responses are sent in pieces, because the socket copies what it is given.
    private static final int WHOLE_BYTES = 256 << 10;
    /// A response of this size is converted even if the memory for responses is smaller, so that
    /// a single pair can always be read.
    private static final int ALWAYS_BYTES = 2 << 20;

    private final ResponseBuffers buffers;
    /// The JSON of a large response; null if there is none.
    private volatile PiecewiseBody held;
    private volatile boolean left;

    private UnaryCall(HttpExchange exchange, GrpcMethodMetrics counts, ResponseBuffers buffers) {
        super(exchange, counts);
        this.buffers = buffers;
    }

    /// Handles one request. Called on the connection's event loop.
    ///
    /// @param requests the memory for all requests
    /// @throws KvException if the headers or the body are malformed
    public static <Q extends MessageLite, R extends MessageLite> void serve(
            HttpExchange exchange, Route.OfUnary<?, Q, R> route, GrpcMethodMetrics counts,
            ResponseBuffers buffers, MemoryBudget requests) {
        var call = new UnaryCall<R>(exchange, counts, buffers);
        Q request = RequestReader.only(route.method().requests(), exchange.body());
        counts.onMessageReceived(request.getSerializedSize());
        call.ignoreMessages();
        call.serve(() -> {
            call.reserveOperations(request, requests);
            route.call(call, request, call);
        });
    }

    /// Counts a transaction whose body is too small to have a reservation of the connection.
    private void reserveOperations(MessageLite request, MemoryBudget requests) {
        long bytes = ElementLimit.operationBytes(request);
        if (bytes > ElementLimit.FREE_OPERATION_BYTES
                && exchange.body().length <= MemoryBudget.FREE_BYTES) {
            MemoryBudget.Reservation operations = requests.reservation(this);
            if (!operations.overdraw(bytes)) {
                throw new KvException(ErrorCode.TOO_MANY_REQUESTS);
            }
            afterEnd(operations::close);
            exchange.onClose(operations::close);
        }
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
        Optional<PiecewiseBody> room = buffers.tryCollect(sizeBytes, keyCount);
        return Optional.of(room.isPresent()
                ? new CollectedParts<>(this, hold(room.get())) : new PartedBody<>(this));
    }

    private void answer(long sizeBytes, Supplier<R> message) {
        if (sizeBytes > ALWAYS_BYTES
                && responseCost() * sizeBytes > buffers.memory().limitBytes()) {
            refuse(new KvException(StatusCode.RESOURCE_EXHAUSTED, "kvd: the request was processed,"
                    + " but its response needs too much memory as JSON; request fewer keys, or use"
                    + " gRPC"));
        } else if (end(StatusCode.OK)) {
            counts.onMessageSent(sizeBytes);
            if (sizeBytes <= WHOLE_BYTES) {
                Responses.answer(exchange, message.get());
            } else {
                PiecewiseBody body = hold(new PiecewiseBody(buffers, 0));
                body.add(ResponseWriter.message(message.get()));
                body.send(exchange);
            }
        }
    }

    private PiecewiseBody hold(PiecewiseBody body) {
        held = body;
        if (left) {
            body.release();
        }
        return body;
    }

    @Override
    public void fail(KvException refusal) {
        refuse(refusal);
    }

    @Override
    void refuse(KvException refusal) {
        if (end(refusal.status())) {
            Responses.refuse(exchange, refusal);
        }
    }

    /// Cancels the call but does not end it, because a client that has only closed its sending half
    /// still reads the response.
    @Override
    void clientLeft() {
        left = true;
        cancel();
        if (held != null) {
            held.release();
        }
    }
}
