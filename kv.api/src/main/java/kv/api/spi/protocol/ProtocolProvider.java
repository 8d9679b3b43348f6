package kv.api.spi.protocol;

import kv.api.service.Services;
import kv.api.spi.memory.ClientMemory;
import kv.api.spi.metrics.MetricRegistry;

/// Adds a protocol to the client port. Found through ServiceLoader. Stateless.
public interface ProtocolProvider {

    /// The protocol's name in the log line `start-up plan`.
    String name();

    /// Creates the protocol for one member.
    ///
    /// @param services the member's services; each call has the rights of the caller that its
    ///         context names
    /// @param limits limits that the protocol enforces
    /// @param metrics for the protocol's own metrics
    ConnectionProtocol create(Services services, ProtocolLimits limits, MetricRegistry metrics);

    /// Creates the protocol for one member; a server calls this method. A protocol that counts its
    /// requests and responses overrides it.
    ///
    /// @param memory shared with the member's other protocols
    default ConnectionProtocol create(
            Services services, ProtocolLimits limits, MetricRegistry metrics, ClientMemory memory) {
        return create(services, limits, metrics);
    }
}
