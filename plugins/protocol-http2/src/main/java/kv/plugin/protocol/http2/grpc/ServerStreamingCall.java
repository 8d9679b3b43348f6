package kv.plugin.protocol.http2.grpc;

import com.google.protobuf.MessageLite;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.method.Route;
import kv.plugin.protocol.http2.connection.Connection;
import kv.plugin.protocol.http2.header.RequestHead;

/// A call with one request and a stream of responses. The service is called when the client has
/// half-closed the stream, so that a second request can be refused.
final class ServerStreamingCall<Q extends MessageLite, R extends MessageLite>
        extends StreamingCall<Q, R> {

    private static final String VIOLATION = "cardinality violation: received ";

    private final Route.OfServerStreaming<?, Q, R> route;
    private byte[] request;

    ServerStreamingCall(Connection connection, RequestHead head, ServedMethod<Q, R> method,
            Route.OfServerStreaming<?, Q, R> route) {
        super(connection, head, method);
        this.route = route;
    }

    @Override
    void request(Q message, byte[] encoded) {
        if (request != null) {
            throw new KvException(StatusCode.INTERNAL, VIOLATION
                    + "multiple request messages for non-client-streaming RPC");
        }
        request = encoded;
    }

    @Override
    long heldBytes() {
        return request == null ? 0 : request.length;
    }

    @Override
    void requestsEnded() {
        if (midMessage()) {
            throw new KvException(StatusCode.INTERNAL, "unexpected EOF");
        }
        if (request == null) {
            throw new KvException(StatusCode.INTERNAL, VIOLATION
                    + "no request message from non-client-streaming RPC");
        }
        Q message = decode(request);
        request = null;
        receiving().onServed();
        route.call(this, message, this);
    }
}
