package kv.plugin.protocol.gateway;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.meter.GrpcCallMetrics;
import kv.api.meter.GrpcMethodMetrics;
import kv.api.method.Dispatcher;
import kv.api.method.Route;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.HttpHandler;
import kv.api.spi.memory.ClientMemory;
import kv.api.spi.memory.MemoryBudget;
import kv.api.spi.metrics.MetricRegistry;
import kv.plugin.protocol.gateway.call.BidirectionalCall;
import kv.plugin.protocol.gateway.call.ResponseBuffers;
import kv.plugin.protocol.gateway.call.Responses;
import kv.plugin.protocol.gateway.call.ServerStreamingCall;
import kv.plugin.protocol.gateway.call.SocketExchange;
import kv.plugin.protocol.gateway.call.UnaryCall;

/// Handles all requests under `/v3`. The transport maps the older prefix `/v3beta` to it.
/// Thread-safe.
final class Gateway implements HttpHandler {

    private static final String PREFIX = "/v3";
    /// The paths of calls with a stream of requests.
    private static final Set<String> OPEN_PATHS = Set.of("/v3/watch", "/v3/lease/keepalive");
    private static final KvException UNKNOWN_PATH =
            new KvException(StatusCode.NOT_FOUND, "Not Found");
    private static final KvException WRONG_METHOD =
            new KvException(StatusCode.UNIMPLEMENTED, "Method Not Allowed");
    private static final KvException BAD_HANDSHAKE =
            new KvException(StatusCode.INVALID_ARGUMENT, "Bad Request");

    private final Dispatcher dispatcher;
    private final ResponseBuffers buffers;
    private final MemoryBudget requests;
    private final GrpcCallMetrics metrics;
    private final Map<String, GrpcMethodMetrics> byMethod = new ConcurrentHashMap<>();

    Gateway(Dispatcher dispatcher, ClientMemory memory, MetricRegistry metrics) {
        this.metrics = new GrpcCallMetrics(metrics);
        this.dispatcher = dispatcher;
        this.buffers = new ResponseBuffers(memory.responses());
        this.requests = memory.requests();
    }

    @Override
    public Set<String> prefixes() {
        return Set.of(PREFIX);
    }

    @Override
    public boolean takesOpenBody(String path) {
        return OPEN_PATHS.contains(path);
    }

    @Override
    public boolean needsLogin(String path) {
        return !path.equals("/v3/auth/status");
    }

    @Override
    public void handle(HttpExchange exchange) {
        String method = Paths.ALL.get(exchange.path());
        if (exchange.path().equals(PREFIX)) {
            exchange.respond(307, Map.of("Location", PREFIX + "/"), new byte[0]);
        } else if (method == null) {
            Responses.refuse(exchange, UNKNOWN_PATH);
        } else if (exchange.method().equals("POST")) {
            call(exchange, method);
        } else if (!SocketExchange.open(exchange, socket -> call(socket, method))) {
            boolean handshake = exchange.method().equals("GET")
                    && exchange.header("Upgrade").filter("websocket"::equalsIgnoreCase).isPresent();
            Responses.refuse(exchange, handshake ? BAD_HANDSHAKE : WRONG_METHOD);
        }
    }

    private void call(HttpExchange exchange, String method) {
        try {
            Route<?, ?> route = dispatcher.find(method);
            if (route.method().mayIdle()) {
                exchange.mayIdle();
            }
            GrpcMethodMetrics counts =
                    byMethod.computeIfAbsent(method, absent -> metrics.of(route));
            switch (route) {
                case Route.OfUnary<?, ?, ?> unary ->
                        UnaryCall.serve(exchange, unary, counts, buffers, requests);
                case Route.OfServerStreaming<?, ?, ?> streaming ->
                        ServerStreamingCall.serve(exchange, streaming, counts);
                case Route.OfBidirectional<?, ?, ?> both ->
                        BidirectionalCall.serve(exchange, both, counts, buffers.memory());
            }
        } catch (KvException refusal) {
            // The call has not begun: the method is unknown, or the headers or the body are
            // malformed.
            Responses.refuse(exchange, refusal);
        }
    }
}
