package kv.transport;

import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kv.api.spi.metrics.MetricRegistry;
import kv.transport.netty.NettyProtocol;
import kv.transport.tls.ClientHandshakes;

/// Creates the detectors of one listener. The protocols are set once, before the first connection
/// is accepted.
final class DetectorFactory {

    private final ClientHandshakes handshakes = new ClientHandshakes(InstantSource.system());
    private final long deadlineMs;
    private final MetricRegistry.Counter unknown;
    private final MetricRegistry.Counter late;
    private final MetricRegistry.Counter insecure;
    private volatile List<NettyProtocol> protocols = List.of();

    DetectorFactory(ListenerConfig config, MetricRegistry metrics) {
        deadlineMs = config.limits().detectionMs();
        unknown = refusals(config, metrics, "unknown_protocol");
        late = refusals(config, metrics, "detection_deadline");
        insecure = refusals(config, metrics, "tls_handshake");
    }

    private static MetricRegistry.Counter refusals(
            ListenerConfig config, MetricRegistry metrics, String reason) {
        Map<String, String> labels = new LinkedHashMap<>();
        labels.put("listener", config.name());
        labels.put("reason", reason);
        return metrics.counter("kvd_network_connections_refused_total",
                "The total number of connections closed before a protocol had them.",
                labels);
    }

    void use(List<NettyProtocol> inOrder) {
        protocols = inOrder;
    }

    boolean inUse() {
        return !protocols.isEmpty();
    }

    /// The ALPN names of all protocols of the listener, in the order of the protocols.
    List<String> applicationProtocols() {
        return protocols.stream()
                .flatMap(protocol -> protocol.applicationProtocols().stream()).toList();
    }

    ClientHandshakes handshakes() {
        return handshakes;
    }

    void handshakeFailed() {
        insecure.increment();
    }

    Detector detector() {
        return new Detector(protocols, deadlineMs, unknown, late);
    }
}
