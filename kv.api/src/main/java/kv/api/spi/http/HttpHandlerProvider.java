package kv.api.spi.http;

import kv.api.service.Services;
import kv.api.spi.memory.ClientMemory;
import kv.api.spi.metrics.MetricRegistry;

/// Adds a path handler to the client port. Found through ServiceLoader. Stateless.
public interface HttpHandlerProvider {

    /// The handler's name in the log line `start-up plan`.
    String name();

    /// Creates the handler for one member. If it is [AutoCloseable], it is closed before the member
    /// stops.
    ///
    /// @param services the member's services; each call has the rights of the caller that its
    ///         context names
    /// @param metrics for the handler's own metrics
    HttpHandler create(Services services, MetricRegistry metrics);

    /// Creates the handler for one member; a server calls this method. A handler that counts its
    /// requests and responses overrides it.
    ///
    /// @param memory shared with the member's protocols
    default HttpHandler create(Services services, MetricRegistry metrics, ClientMemory memory) {
        return create(services, metrics);
    }
}
