package kv.plugin.protocol.http2.grpc;

import com.google.protobuf.MessageLite;
import io.netty.util.AsciiString;
import java.util.HashMap;
import java.util.Map;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.meter.GrpcCallMetrics;
import kv.api.method.Dispatcher;
import kv.api.method.Route;
import kv.api.service.Services;
import kv.api.spi.metrics.MetricRegistry;
import kv.plugin.protocol.http2.connection.Connection;
import kv.plugin.protocol.http2.connection.Stream;
import kv.plugin.protocol.http2.header.RequestHead;

/// Finds the method of a gRPC request and creates the stream that serves it. Invalid requests are
/// refused with the status and text of etcd's gRPC library. Immutable.
public final class GrpcCalls {

    private static final AsciiString POST = AsciiString.cached("POST");
    private static final AsciiString CONTENT_TYPE = AsciiString.cached("content-type");
    private static final AsciiString GRPC = AsciiString.cached("application/grpc");

    private final Dispatcher dispatcher;
    private final Map<AsciiString, ServedMethod<?, ?>> methods = new HashMap<>();

    /// @param maxMessageBytes maximum size of a request message, both before and after
    ///     decompression
    public GrpcCalls(Services services, int maxMessageBytes, MetricRegistry metrics) {
        dispatcher = new Dispatcher(services);
        var counts = new GrpcCallMetrics(metrics);
        for (Route<?, ?> route : dispatcher.routes()) {
            methods.put(AsciiString.of("/" + route.method().fullName()),
                    new ServedMethod<>(route, counts.of(route), maxMessageBytes));
        }
    }

    /// Whether a request is gRPC, by its content type.
    public static boolean isGrpc(RequestHead head) {
        AsciiString type = head.get(CONTENT_TYPE);
        if (type == null || !type.startsWith(GRPC)) {
            return false;
        }
        return type.length() == GRPC.length()
                || type.byteAt(GRPC.length()) == '+' || type.byteAt(GRPC.length()) == ';';
    }

    /// Creates the stream that serves a gRPC request.
    public Stream open(RequestHead head, Connection connection) {
        if (!isGrpc(head)) {
            AsciiString type = head.get(CONTENT_TYPE);
            return refused(connection, 415, new KvException(StatusCode.INVALID_ARGUMENT,
                    "invalid gRPC request content-type "
                            + CallStatus.quoted(type == null ? "" : type)));
        }
        if (!POST.equals(head.method())) {
            return refused(connection, 405, new KvException(StatusCode.INTERNAL,
                    "Received a HEADERS frame with :method " + CallStatus.quoted(head.method())
                            + " which should be POST"));
        }
        ServedMethod<?, ?> method = methods.get(head.path());
        return method == null
                ? refused(connection, 200, unknown(CallStatus.shortened(head.path())))
                : call(method, head, connection);
    }

    private static <Q extends MessageLite, R extends MessageLite> Stream call(
            ServedMethod<Q, R> method, RequestHead head, Connection connection) {
        return switch (method.route()) {
            case Route.OfUnary<?, Q, R> unary ->
                    new UnaryCall<>(connection, head, method, unary);
            case Route.OfServerStreaming<?, Q, R> streaming ->
                    new ServerStreamingCall<>(connection, head, method, streaming);
            case Route.OfBidirectional<?, Q, R> both ->
                    new BidirectionalCall<>(connection, head, method, both);
        };
    }

    private static Stream refused(Connection connection, int httpStatus, KvException refusal) {
        return new RefusedCall(connection, CallStatus.of(refusal).alone(httpStatus));
    }

    private KvException unknown(String path) {
        if (!path.startsWith("/") || path.indexOf('/', 1) < 0) {
            return new KvException(
                    StatusCode.UNIMPLEMENTED, "malformed method name: \"" + path + '"');
        }
        return dispatcher.refusal(path.substring(1));
    }
}
