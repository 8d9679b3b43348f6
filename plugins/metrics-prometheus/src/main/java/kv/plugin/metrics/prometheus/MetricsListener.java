package kv.plugin.metrics.prometheus;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import kv.api.spi.http.HttpHandler;
import kv.net.Url;
import kv.net.WaitingThreads;
import kv.net.dns.Resolver;

/// A separate port for `/metrics` and health checks, with the JDK's HTTP server. It also works
/// while the client port is not ready yet, or overloaded. Each request runs on its own thread.
///
/// As on etcd's metrics port, there are no CORS headers. Other paths return 404.
final class MetricsListener implements AutoCloseable {

    private static final System.Logger LOG = System.getLogger(MetricsListener.class.getName());

    private final HttpServer server;
    private final ExecutorService threads;
    private final URI url;

    private MetricsListener(HttpServer server, ExecutorService threads, URI url) {
        this.server = server;
        this.threads = threads;
        this.url = url;
    }

    /// Opens the port.
    ///
    /// @throws UncheckedIOException if the address cannot be bound
    /// @throws IllegalArgumentException if the URL is not `http://host:port`, or two handlers have
    ///        the same path
    static MetricsListener open(URI url, List<HttpHandler> handlers) {
        Url parts = Url.of(url);
        if (!parts.scheme().equals("http") || parts.host().isEmpty() || parts.port() < 0) {
            throw new IllegalArgumentException(
                    "metrics are served on http://host:port, not " + url);
        }
        Map<String, HttpHandler> byPrefix = byPrefix(handlers);
        try {
            var address = new InetSocketAddress(
                    Resolver.SYSTEM.addresses(parts.host()).getFirst(), parts.port());
            HttpServer server = HttpServer.create(address, 0);
            ExecutorService threads = WaitingThreads.executor("kvd-metrics");
            server.setExecutor(threads);
            server.createContext("/", exchange -> serve(exchange, byPrefix));
            server.start();
            return new MetricsListener(server, threads, taken(url, server));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot listen on " + url + ": " + e.getMessage(), e);
        }
    }

    private static URI taken(URI url, HttpServer server) {
        return URI.create(url.toString().replaceFirst(
                ":0(?=/|$)", ":" + server.getAddress().getPort()));
    }

    private static Map<String, HttpHandler> byPrefix(List<HttpHandler> handlers) {
        Map<String, HttpHandler> byPrefix = new HashMap<>();
        for (HttpHandler handler : handlers) {
            for (String prefix : handler.prefixes()) {
                HttpHandler other = byPrefix.putIfAbsent(prefix, handler);
                if (other != null) {
                    throw new IllegalArgumentException("two handlers for HTTP path " + prefix + ": "
                            + other.getClass().getName() + " and " + handler.getClass().getName());
                }
            }
        }
        return byPrefix;
    }

    private static void serve(HttpExchange request, Map<String, HttpHandler> byPrefix) {
        var exchange = new ListenerExchange(request);
        Optional<MalformedRequest> malformed = MalformedRequest.of(request).or(exchange::readBody);
        if (malformed.isPresent()) {
            request.getResponseHeaders().set("Connection", "close");
            exchange.refuse(malformed.get().status(), malformed.get().text());
        } else {
            find(byPrefix, exchange.path()).ifPresentOrElse(handler -> handle(handler, exchange),
                    () -> exchange.refuse(404, "404 page not found\n"));
        }
        exchange.runUntilAnswered();
    }

    private static void handle(HttpHandler handler, ListenerExchange exchange) {
        try {
            handler.handle(exchange);
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "HTTP handler failed on " + exchange.path(), e);
            exchange.refuse(500, "Internal Server Error\n");
        }
    }

    static Optional<HttpHandler> find(Map<String, HttpHandler> byPrefix, String path) {
        return byPrefix.keySet().stream()
                .filter(prefix -> path.equals(prefix) || path.startsWith(prefix + "/"))
                .max(Comparator.comparingInt(String::length)).map(byPrefix::get);
    }

    URI url() {
        return url;
    }

    @Override
    public void close() {
        LOG.log(System.Logger.Level.DEBUG, "metrics listener {0} closes", url);
        server.stop(0);
        threads.shutdownNow();
    }
}
