package kv.plugin.sample.echo;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.HttpHandler;
import kv.api.spi.metrics.MetricRegistry;

/// Responds to requests below `/echo` with their own method, path, query and body as plain text.
/// The server calls it on event loops, so it must not block. Its only state is a counter.
///
/// The response contains bytes from other users, so its headers keep browsers from interpreting
/// them as HTML or script.
final class EchoHandler implements HttpHandler {

    private static final String PREFIX = "/echo";

    private final MetricRegistry.Counter requests;

    EchoHandler(MetricRegistry metrics) {
        // The counter is created once, because looking it up for each request would take time.
        requests = metrics.counter("sample_echo_requests_total",
                "The total number of requests that the echo answered.", Map.of());
    }

    @Override
    public Set<String> prefixes() {
        return Set.of(PREFIX);
    }

    @Override
    public void handle(HttpExchange exchange) {
        requests.increment();
        exchange.respond(200, headers(), echo(exchange));
    }

    private static Map<String, String> headers() {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("Content-Type", "text/plain; charset=utf-8");
        headers.put("X-Content-Type-Options", "nosniff");
        return headers;
    }

    private static byte[] echo(HttpExchange exchange) {
        var head = new StringBuilder()
                .append(exchange.method()).append(' ').append(exchange.path()).append('\n');
        exchange.query().forEach((name, values) -> append(name, values, head));
        byte[] before = head.append('\n').toString().getBytes(StandardCharsets.UTF_8);
        byte[] body = exchange.body();
        byte[] echo = new byte[before.length + body.length];
        System.arraycopy(before, 0, echo, 0, before.length);
        System.arraycopy(body, 0, echo, before.length, body.length);
        return echo;
    }

    private static void append(String name, List<String> values, StringBuilder head) {
        values.forEach(value -> head.append(name).append('=').append(value).append('\n'));
    }
}
