package kv.api.spi.metrics;

import java.net.URI;
import java.util.List;
import java.util.function.UnaryOperator;
import kv.api.spi.http.HttpHandler;

/// The metrics of one member.
public interface Metrics extends AutoCloseable {

    /// Creates the metrics of all modules.
    MetricRegistry registry();

    /// The handler of `/metrics` for the client port.
    HttpHandler handler();

    /// Opens a separate listener for `/metrics` and other handlers (`--listen-metrics-urls`).
    ///
    /// @param url `http://host:port`; port 0 selects a free port
    /// @param also other handlers to serve, such as `/health`
    /// @return the URL with the actual port
    /// @throws java.io.UncheckedIOException if the address cannot be bound
    URI listen(URI url, List<HttpHandler> also);

    /// Like [#listen(URI, List)], and passes each handler through the server's access control. An
    /// implementation overrides this method to guard `/metrics` too.
    default URI listen(URI url, List<HttpHandler> also, UnaryOperator<HttpHandler> guard) {
        return listen(url, also.stream().map(guard).toList());
    }

    /// Closes the listeners.
    @Override
    void close();
}
