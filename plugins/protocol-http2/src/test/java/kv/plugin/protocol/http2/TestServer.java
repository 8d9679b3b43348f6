package kv.plugin.protocol.http2;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import kv.api.service.CallContext;
import kv.api.service.Services;
import kv.api.spi.client.ClientOptions;
import kv.api.spi.client.ClientSession;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.HttpHandler;
import kv.api.spi.memory.ClientMemory;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.protocol.ConnectionProtocol;
import kv.api.spi.protocol.ProtocolLimits;
import kv.plugin.protocol.grpc.GrpcClientProvider;
import kv.tck.protocol.ServedPort;
import kv.tck.protocol.TestServices;
import kv.transport.ConnectionLimits;
import kv.transport.Listener;
import kv.transport.ListenerConfig;
import kv.transport.http.AccessControl;
import kv.transport.http.HttpConfig;
import kv.transport.http.HttpProtocol;
import kv.transport.netty.EventLoops;
import kv.transport.netty.TcpTransport;

/// A port with the same listener as in production, on a free port number. It serves gRPC and
/// HTTP/1.1.
final class TestServer implements ServedPort {

    static final int MAX_BODY_BYTES = 1_000;

    final TestServices services = new TestServices();
    final Version version = new Version();
    private final EventLoops loops = EventLoops.open(1);
    private final ConnectionProtocol grpc;
    private final HttpProtocol http;
    private final Listener listener;

    TestServer() throws Exception {
        this(ProtocolLimits.standard());
    }

    TestServer(ProtocolLimits limits) throws Exception {
        this(limits, null);
    }

    /// @param offered the services that clients can call; if null, [#services]
    TestServer(ProtocolLimits limits, Services offered) throws Exception {
        this(limits, offered, ClientMemory.of(1L << 30));
    }

    TestServer(ProtocolLimits limits, Services offered, ClientMemory memory) throws Exception {
        grpc = new Http2Protocol(offered == null ? services.all() : offered, limits,
                MetricRegistry.none(), memory);
        http = new HttpProtocol(
                HttpConfig.standard(AccessControl.none()).withMaxBodyBytes(MAX_BODY_BYTES),
                List.of(version), MetricRegistry.none());
        listener = Listener.bind(
                new ListenerConfig("client", URI.create("http://127.0.0.1:0"),
                        new TcpTransport(), ConnectionLimits.standard()),
                loops, MetricRegistry.none());
        listener.serve(List.of(http, grpc));
    }

    @Override
    public URI url() {
        return listener.url();
    }

    @Override
    public ClientSession connect() {
        return new GrpcClientProvider().connect(ClientOptions.to(List.of(url().toString())));
    }

    @Override
    public void closeProtocol() {
        grpc.close();
    }

    @Override
    public void close() {
        listener.stopAccepting();
        grpc.close();
        http.close();
        listener.close();
        loops.close();
    }

    /// Serves two HTTP paths with the same response. `/late` responds only after the event loop has
    /// processed all received data. `/never` does not respond.
    static final class Version implements HttpHandler {

        final AtomicInteger requests = new AtomicInteger();
        final BlockingQueue<CallContext> unanswered = new LinkedBlockingQueue<>();

        @Override
        public Set<String> prefixes() {
            return Set.of("/version", "/late", "/never");
        }

        @Override
        public void handle(HttpExchange exchange) {
            requests.incrementAndGet();
            if (exchange.path().equals("/late")) {
                exchange.loop().execute(() -> respond(exchange));
            } else if (exchange.path().equals("/never")) {
                unanswered.add(exchange.caller());
            } else {
                respond(exchange);
            }
        }

        private static void respond(HttpExchange exchange) {
            exchange.respond(200, Map.of(), "{}".getBytes(StandardCharsets.UTF_8));
        }
    }
}
