package kv.api.spi.metrics;

import java.net.URI;
import java.util.List;
import kv.api.spi.http.HttpHandler;

/// The metrics of one member.
public interface Metrics extends AutoCloseable {

    /// Creates the metrics of all modules.
    MetricRegistry registry();

    /// The handler of `/metrics` for the client port.
    HttpHandler handler();

    /// Opens a separate listener for `/metrics` and other handlers (`--listen-metrics-urls`).
    /// Without this method, the server serves [#handler()] there, within its limits of connections.
    ///
    /// @param url `http://host:port`; port 0 selects a free port
    /// @param also other handlers to serve, such as `/health`
    /// @return the URL with the actual port
    /// @throws java.io.UncheckedIOException if the address cannot be bound
    /// @throws UnsupportedOperationException if the plugin has no listener of its own
    default URI listen(URI url, List<HttpHandler> also) {
        throw new UnsupportedOperationException("this plugin has no listener");
    }

    /// Closes the listeners.
    @Override
    void close();
}
