package kv.plugin.metrics.prometheus;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import kv.api.spi.http.HttpExchange;
import kv.api.spi.http.HttpHandler;
import kv.api.spi.metrics.MetricRegistry;
import kv.net.WaitingThreads;

/// Serves `/metrics` for any method, as text, compressed if the client accepts gzip. Each request
/// runs on its own thread, because it takes some time and reads files in `/proc`, which would
/// block the event loop.
final class MetricsHandler implements HttpHandler {

    private static final System.Logger LOG = System.getLogger(MetricsHandler.class.getName());
    private static final String PATH = "/metrics";
    /// The path on a proxy, where `/metrics` contains the metrics of a member.
    private static final String PROXY_PATH = "/proxy/metrics";
    private static final String CONTENT_TYPE =
            "text/plain; version=0.0.4; charset=utf-8; escaping=underscores";
    private static final Pattern GZIP = Pattern.compile("(gzip|\\*)( *; *q=(?!0(\\.0*)?$).*)?");
    private static final int GZIP_BUFFER_BYTES = 16 * 1024;

    /// A scrape goes on when its client has left, so the number that wait is limited.
    private static final int MAX_SCRAPES = 256;

    private final Exposition exposition;
    private final Executor scrapes = WaitingThreads.executor("kvd-metrics");
    private final AtomicInteger running = new AtomicInteger();
    private final MetricRegistry.Counter answered;
    private final MetricRegistry.Counter failed;
    private final MetricRegistry.Counter refused;
    /// A scrape holds its text several times, so only two run at a time.
    private final Semaphore turns = new Semaphore(2, true);

    MetricsHandler(Exposition exposition, MetricRegistry registry) {
        this.exposition = exposition;
        registry.gauge("promhttp_metric_handler_requests_in_flight",
                "Current number of scrapes being served.", Map.of(), running::get);
        answered = scrapes(registry, "200");
        failed = scrapes(registry, "500");
        refused = scrapes(registry, "503");
    }

    private static MetricRegistry.Counter scrapes(MetricRegistry registry, String code) {
        return registry.counter("promhttp_metric_handler_requests_total",
                "Total number of scrapes by HTTP status code.", Map.of("code", code));
    }

    @Override
    public Set<String> prefixes() {
        return Set.of(PATH);
    }

    @Override
    public void handle(HttpExchange exchange) {
        if (!exchange.path().equals(PATH) && !exchange.path().equals(PROXY_PATH)) {
            refuse(exchange, 404, "404 page not found\n");
        } else if (running.incrementAndGet() <= MAX_SCRAPES) {
            scrapes.execute(() -> scrape(exchange));
        } else {
            running.decrementAndGet();
            refused.increment();
            refuse(exchange, 503, "Too many scrapes are waiting. Try again later.\n");
        }
    }

    private void scrape(HttpExchange exchange) {
        turns.acquireUninterruptibly();
        try {
            byte[] text = exposition.text();
            answered.increment();
            respond(exchange, text);
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "failed to collect metrics", e);
            failed.increment();
            refuse(exchange, 500,
                    "An error has occurred while serving metrics:\n\n" + e + "\n");
        } finally {
            turns.release();
            running.decrementAndGet();
        }
    }

    private static void respond(HttpExchange exchange, byte[] text) {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("Content-Type", CONTENT_TYPE);
        if (exchange.header("Accept-Encoding").filter(MetricsHandler::takesGzip).isEmpty()) {
            exchange.respond(200, headers, text);
            return;
        }
        headers.put("Content-Encoding", "gzip");
        exchange.respond(200, headers, compressed(text));
    }

    /// Whether an `Accept-Encoding` header allows gzip: it contains `gzip` or `*` without a weight
    /// of zero (RFC 9110 §12.5.3).
    private static boolean takesGzip(String accepted) {
        for (String part : accepted.split(",")) {
            String coding = part.strip();
            if (GZIP.matcher(coding).matches()) {
                return true;
            }
        }
        return false;
    }

    private static byte[] compressed(byte[] text) {
        var out = new ByteArrayOutputStream(text.length / 4);
        try (var gzip = new FastGzip(out)) {
            gzip.write(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteArray();
    }

    /// The default level would take longer than the rest of a scrape.
    private static final class FastGzip extends GZIPOutputStream {

        FastGzip(ByteArrayOutputStream out) throws IOException {
            super(out, GZIP_BUFFER_BYTES);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }

    private static void refuse(HttpExchange exchange, int status, String text) {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("Content-Type", "text/plain; charset=utf-8");
        headers.put("X-Content-Type-Options", "nosniff");
        exchange.respond(status, headers, text.getBytes(StandardCharsets.UTF_8));
    }
}
