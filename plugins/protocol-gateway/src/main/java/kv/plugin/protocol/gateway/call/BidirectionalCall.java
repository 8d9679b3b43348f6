package kv.plugin.protocol.gateway.call;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import java.util.Optional;
import kv.api.KvException;
import kv.api.method.Route;
import kv.api.service.RequestSink;
import kv.api.spi.http.HttpExchange;
import kv.plugin.protocol.gateway.json.RequestReader;

/// A call with many requests and many responses. As in etcd, a malformed JSON object ends the
/// requests in the same way as the end of the body, without an error: a watch stays open, a lease
/// keep-alive stream ends. On a WebSocket, each message continues the body.
///
/// @param <Q> the request message
/// @param <R> the response message
public final class BidirectionalCall<Q extends MessageLite, R extends MessageLite>
        extends StreamingCall<R> {

    private final Parser<Q> type;
    /// Null while the call waits for the next message of its WebSocket.
    private RequestReader requests;
    private RequestSink<Q> sink;
    private boolean reading;
    private volatile boolean readAll;

    private BidirectionalCall(HttpExchange exchange, Parser<Q> type) {
        super(exchange);
        this.type = type;
        requests = new RequestReader(exchange.body());
    }

    /// Handles the requests in one body. Called on the connection's event loop.
    ///
    /// @throws KvException if the headers are malformed
    public static <Q extends MessageLite, R extends MessageLite> void serve(
            HttpExchange exchange, Route.OfBidirectional<?, Q, R> route) {
        var call = new BidirectionalCall<Q, R>(exchange, route.method().requests());
        call.serve(() -> {
            call.sink = route.open(call, call);
            call.readOn();
        });
    }

    /// Passes requests to the service while it accepts more. Runs on the event loop. The method is
    /// reentrant: the service may respond while it handles a request, which calls this method
    /// again.
    private void readOn() {
        if (reading) {
            return;
        }
        reading = true;
        while (!readAll && requests != null && !ended() && sink.takesMore()) {
            readRequest();
        }
        reading = false;
    }

    private void readRequest() {
        Optional<Q> request;
        try {
            request = requests.next(type);
        } catch (KvException unreadable) {
            endRequests();
            return;
        }
        if (request.isPresent()) {
            sink.next(request.get());
        } else if (exchange instanceof SocketExchange messages) {
            requests = null;
            messages.socket().read(message -> {
                requests = new RequestReader(message);
                guarded(this::readOn);
            });
        } else {
            endRequests();
        }
    }

    private void endRequests() {
        readAll = true;
        requests = null;
        sink.halfClosed();
        ignoreMessages();
    }

    /// Called after a response was sent. The service may now accept further requests.
    @Override
    void sent() {
        if (!readAll) {
            loop().execute(() -> guarded(this::readOn));
        }
    }
}
