package kv.plugin.proxy.grpc.page;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import kv.api.KvException;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.HttpHandler;

/// Serves the metrics of a member under `/metrics`, and those of the proxy under `/proxy/metrics`.
/// Any thread.
public final class MetricsPages {

    private static final int OK = 200;
    private static final int FAILED = 500;

    private final UnaryOperator<String> member;
    private final HttpHandler own;

    /// @param member requests the page with a path from any member; blocks
    /// @param own the handler that serves the metrics of this process
    public MetricsPages(UnaryOperator<String> member, HttpHandler own) {
        this.member = member;
        this.own = own;
    }

    /// The handlers of both pages.
    public List<HttpHandler> handlers() {
        return List.of(new Page("/metrics", this::ofMember),
                new Page("/proxy/metrics", own::handle));
    }

    private void ofMember(HttpExchange exchange) {
        Thread.startVirtualThread(() -> {
            try {
                exchange.respond(OK, Map.of("Content-Type", "text/plain; version=0.0.4"),
                        member.apply("/metrics").getBytes(StandardCharsets.UTF_8));
            } catch (KvException | IllegalStateException _) {
                // The second exception means that the proxy is stopping.
                Page.error(exchange, FAILED, "Internal server error", Map.of());
            }
        });
    }
}
