package kv.api.spi.protocol;

import java.util.Optional;
import kv.api.service.Services;
import kv.api.spi.plugin.PluginContext;
import kv.api.spi.plugin.PluginProvider;

/// Adds a protocol to the client port. Found through ServiceLoader.
public interface ProtocolProvider extends PluginProvider {

    /// The protocol's name in the log line `start-up plan`.
    @Override
    String name();

    /// Creates the protocol, once for all client ports.
    ///
    /// @param limits limits that the protocol enforces
    ConnectionProtocol create(PluginContext context, ProtocolLimits limits);

    /// For a protocol that serves gRPC: creates a second one without metrics. The starting server
    /// sends it some calls that change nothing, so that the first clients find the code loaded,
    /// and closes it.
    default Optional<ConnectionProtocol> forWarmUp(Services services, ProtocolLimits limits) {
        return Optional.empty();
    }
}
