package kv.plugin.protocol.gateway.call;

import com.google.protobuf.MessageLite;
import kv.api.KvException;
import kv.api.meter.GrpcMethodMetrics;
import kv.api.method.Route;
import kv.api.spi.http.HttpExchange;
import kv.plugin.protocol.gateway.json.RequestReader;

/// A call with one request and many responses.
///
/// @param <R> the response message
public final class ServerStreamingCall<R extends MessageLite> extends StreamingCall<R> {

    private ServerStreamingCall(HttpExchange exchange, GrpcMethodMetrics counts) {
        super(exchange, counts);
    }

    /// Handles one request. Called on the connection's event loop.
    ///
    /// @throws KvException if the headers or the body are malformed
    public static <Q extends MessageLite, R extends MessageLite> void serve(
            HttpExchange exchange, Route.OfServerStreaming<?, Q, R> route,
            GrpcMethodMetrics counts) {
        var call = new ServerStreamingCall<R>(exchange, counts);
        Q request = RequestReader.only(route.method().requests(), exchange.body());
        counts.onMessageReceived(request.getSerializedSize());
        call.ignoreMessages();
        call.serve(() -> route.call(call, request, call));
    }
}
