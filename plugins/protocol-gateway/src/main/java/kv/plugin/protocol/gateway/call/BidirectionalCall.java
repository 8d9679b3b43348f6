package kv.plugin.protocol.gateway.call;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import java.util.Optional;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.meter.GrpcMethodMetrics;
import kv.api.method.Route;
import kv.api.service.RequestSink;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.OpenBody;
import kv.api.spi.memory.MemoryBudget;
import kv.plugin.protocol.gateway.json.JsonObjectSplitter;
import kv.plugin.protocol.gateway.json.RequestReader;

/// A call with many requests and many responses. As in etcd, a malformed JSON object ends the
/// requests in the same way as the end of the body, without an error: a watch stays open, a lease
/// keep-alive stream ends. On a WebSocket, each message continues the body. An open body is
/// handled as it arrives.
///
/// @param <Q> the request message
/// @param <R> the response message
public final class BidirectionalCall<Q extends MessageLite, R extends MessageLite>
        extends StreamingCall<R> {

    private final Parser<Q> type;
    /// Null if the body is complete.
    private final OpenBody open;
    private JsonObjectSplitter objects = new JsonObjectSplitter();
    /// Null while the call waits for a message of its WebSocket, or for more of its open body.
    private RequestReader requests;
    /// The length of the text in `requests`. It needs `backlog` while the service takes no more,
    /// because the request's own reservation ends with the first response.
    private int textBytes;
    private final MemoryBudget.Reservation backlog;
    private RequestSink<Q> sink;
    private boolean admitted;
    private boolean reading;
    private volatile boolean readAll;

    private BidirectionalCall(HttpExchange exchange, Parser<Q> type, GrpcMethodMetrics counts,
            MemoryBudget memory) {
        super(exchange, counts);
        this.type = type;
        open = exchange.openBody().orElse(null);
        requests = new RequestReader(exchange.body());
        textBytes = exchange.body().length;
        backlog = memory.reservation(this);
    }

    /// Handles the requests in one body. Called on the connection's event loop.
    ///
    /// @param memory the memory for all responses, in which a body counts that waits for them
    /// @throws KvException if the headers are malformed
    public static <Q extends MessageLite, R extends MessageLite> void serve(
            HttpExchange exchange, Route.OfBidirectional<?, Q, R> route, GrpcMethodMetrics counts,
            MemoryBudget memory) {
        var call = new BidirectionalCall<Q, R>(exchange, route.method().requests(), counts, memory);
        call.serve(() -> {
            call.sink = route.open(call, call);
            call.readOn();
        });
    }

    @Override
    public void onAdmitted() {
        admitted = true;
        if (sink != null) {
            guarded(this::readOn);
        }
    }

    /// Passes requests to the service while it accepts more. Runs on the event loop. The method is
    /// reentrant: the service may respond while it handles a request, which calls this method
    /// again.
    private void readOn() {
        if (reading) {
            return;
        }
        reading = true;
        while (admitted && !readAll && requests != null && !ended() && sink.takesMore()) {
            readRequest();
        }
        reading = false;
        if (requests != null && textBytes > MemoryBudget.FREE_BYTES
                && !backlog.overdraw(textBytes)) {
            refuse(new KvException(ErrorCode.TOO_MANY_REQUESTS));
        }
        if (ended()) {
            requests = null;
        }
        if (requests == null && backlog.bytes() > 0) {
            backlog.close();
        }
    }

    @Override
    void left() {
        loop().execute(this::readOn);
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
            counts.onMessageReceived(request.get().getSerializedSize());
            sink.next(request.get());
        } else if (exchange instanceof SocketExchange messages) {
            requests = null;
            messages.socket().read(this::continueWith);
        } else if (open != null) {
            requests = null;
            open.read(objects.bufferedBytes(), this::arrived);
        } else {
            endRequests();
        }
    }

    private void arrived(byte[] piece) {
        if (piece.length > 0) {
            continueWith(objects.add(piece));
        } else if (!ended()) {
            guarded(this::endRequests);
        }
    }

    private void continueWith(byte[] text) {
        requests = new RequestReader(text);
        textBytes = text.length;
        guarded(this::readOn);
    }

    private void endRequests() {
        readAll = true;
        requests = null;
        sink.halfClosed();
        ignoreMessages();
        if (open != null) {
            objects = null;
            ignoreBody();
        }
    }

    /// Discards the rest of an open body. Unread bytes would hide that the client has left.
    private void ignoreBody() {
        open.read(0, piece -> {
            if (piece.length > 0) {
                ignoreBody();
            }
        });
    }

    /// Called after a response was sent. The service may now accept further requests.
    @Override
    void sent() {
        if (!readAll) {
            loop().execute(() -> guarded(this::readOn));
        }
    }
}
