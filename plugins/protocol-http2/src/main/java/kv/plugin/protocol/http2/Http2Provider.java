package kv.plugin.protocol.http2;

import kv.api.service.Services;
import kv.api.spi.memory.ClientMemory;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.protocol.ConnectionProtocol;
import kv.api.spi.protocol.ProtocolLimits;
import kv.api.spi.protocol.ProtocolProvider;

/// Creates the protocol. Stateless.
public final class Http2Provider implements ProtocolProvider {

    @Override
    public String name() {
        return "http2";
    }

    @Override
    public ConnectionProtocol create(
            Services services, ProtocolLimits limits, MetricRegistry metrics) {
        return create(services, limits, metrics, ClientMemory.small());
    }

    @Override
    public ConnectionProtocol create(
            Services services, ProtocolLimits limits, MetricRegistry metrics, ClientMemory memory) {
        return new Http2Protocol(services, limits, metrics, memory);
    }
}
