package kv.plugin.protocol.gateway.call;

import com.google.protobuf.MessageLite;
import java.util.Map;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.meter.GrpcMethodMetrics;
import kv.api.method.StreamCall;
import kv.api.service.ReplyStream;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.HttpExchange.HttpBody;
import kv.plugin.protocol.gateway.json.ResponseWriter;

/// A call with many responses, which are sent as one line each. The HTTP status and headers are
/// sent with the first line. If the client reads slowly, the call is not [#ready]; a service that
/// waits then needs little memory for the client.
///
/// @param <R> the response message
abstract sealed class StreamingCall<R extends MessageLite> extends GatewayCall
        implements ReplyStream<R>, StreamCall permits ServerStreamingCall, BidirectionalCall {

    /// The body of the HTTP response; null until the first line is sent. This object's lock guards
    /// all fields, because the deadline may end the call while the service responds.
    private HttpBody body;
    private Runnable whenReady = () -> guarded(this::sent);
    private Runnable exit;

    StreamingCall(HttpExchange exchange, GrpcMethodMetrics counts) {
        super(exchange, counts);
    }

    @Override
    public final synchronized boolean ready() {
        return !ended() && (body == null || body.ready());
    }

    /// Sets the callback for readiness. It is stored here until the first response creates the
    /// body.
    @Override
    public final synchronized void onReady(Runnable action) {
        whenReady = () -> guarded(() -> resume(action));
        if (body != null) {
            body.onReady(whenReady);
        }
    }

    private void resume(Runnable action) {
        if (!ended()) {
            action.run();
            sent();
        }
    }

    @Override
    public final void next(R message) {
        byte[] line = ResponseWriter.result(message);
        synchronized (this) {
            if (ended()) {
                return;
            }
            if (body == null) {
                body = exchange.stream(200, Responses.SERVED);
                body.onReady(whenReady);
            }
            counts.onMessageSent(message.getSerializedSize());
            body.write(line);
        }
        sent();
    }

    /// Called after each response, on the service's thread, and when the client has read enough to
    /// be ready again, on the event loop.
    void sent() {
        // nothing to do: only bidirectional calls read further requests
    }

    @Override
    public final void complete() {
        synchronized (this) {
            if (!end(StatusCode.OK)) {
                return;
            }
            if (body == null) {
                body = exchange.stream(200, Map.of());
            }
            body.end();
        }
        leave();
    }

    @Override
    public final void fail(KvException refusal) {
        refuse(refusal);
    }

    @Override
    public final void revoke(KvException refusal) {
        refuse(refusal);
    }

    @Override
    final void refuse(KvException refusal) {
        synchronized (this) {
            if (!end(refusal.status())) {
                return;
            }
            if (body == null) {
                Responses.refuseStream(exchange, refusal);
            } else if (refusal.status() == StatusCode.DEADLINE_EXCEEDED && !body.ready()) {
                body.breakOff(); // the error cannot overtake lines that the client may never read
            } else {
                body.write(ResponseWriter.error(refusal));
                body.end();
            }
        }
        leave();
    }

    @Override
    final void clientLeft() {
        if (end(StatusCode.CANCELED)) {
            leave();
        }
    }

    /// Called on any thread when the call has ended.
    void left() {
        // nothing to release: only bidirectional calls keep their requests
    }

    private void leave() {
        left();
        cancel();
        Runnable action;
        synchronized (this) {
            action = exit;
            exit = null;
        }
        if (action != null) {
            action.run();
        }
    }

    @Override
    public final void onEnd(Runnable action) {
        synchronized (this) {
            if (!ended()) {
                exit = action;
                return;
            }
        }
        action.run();
    }
}
