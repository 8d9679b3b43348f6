package kv.api.spi.http;

import java.util.Optional;
import java.util.Set;
import kv.api.spi.plugin.PluginContext;
import kv.api.spi.plugin.PluginProvider;

/// Adds a handler of HTTP paths to a port. Found through ServiceLoader.
public interface HttpHandlerProvider extends PluginProvider {

    /// The handler's name in the log line `start-up plan`.
    @Override
    String name();

    /// The ports on which the handler serves; by default the client port.
    default Set<Port> ports() {
        return Set.of(Port.CLIENT);
    }

    /// The flag of etcd that turns the handler on and off: `enable-grpc-gateway` or `enable-v2`.
    /// Empty for a handler that is always on.
    default Optional<String> enabledBy() {
        return Optional.empty();
    }

    /// Whether the handler's calls of services are requests of clients, which are timed, traced and
    /// counted. False for a handler that only keeps its own data through them.
    default boolean measured() {
        return true;
    }

    /// Creates the handler, once for all its ports. If it is [AutoCloseable], it is closed before
    /// the member stops.
    HttpHandler create(PluginContext context);
}
