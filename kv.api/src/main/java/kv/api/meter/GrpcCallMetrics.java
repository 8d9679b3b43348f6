package kv.api.meter;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import kv.api.StatusCode;
import kv.api.method.Method;
import kv.api.method.Route;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.metrics.MetricRegistry.Counter;

/// Registers the gRPC server metrics of all methods, under etcd's names. As in etcd, every series
/// exists from the start, with the value zero.
public final class GrpcCallMetrics {

    /// The bucket boundaries of the histograms, which are the defaults of Prometheus client
    /// libraries.
    private static final double[] BUCKET_SECONDS =
            {0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10};

    private final MetricRegistry metrics;
    private final Counter receivedBytes;
    private final Counter sentBytes;

    /// Instances that use the same registry share their metric series.
    public GrpcCallMetrics(MetricRegistry metrics) {
        this.metrics = metrics;
        receivedBytes = metrics.counter("etcd_network_client_grpc_received_bytes_total",
                "The total number of bytes received from grpc clients.", Map.of());
        sentBytes = metrics.counter("etcd_network_client_grpc_sent_bytes_total",
                "The total number of bytes sent to grpc clients.", Map.of());
    }

    /// Registers the metrics of a method.
    public GrpcMethodMetrics of(Route<?, ?> route) {
        Method<?, ?, ?> method = route.method();
        int slash = method.fullName().lastIndexOf('/');
        Map<String, String> labels = new LinkedHashMap<>();
        labels.put("grpc_method", method.fullName().substring(slash + 1));
        labels.put("grpc_service", method.fullName().substring(0, slash));
        labels.put("grpc_type", type(route));
        return new GrpcMethodMetrics(
                metrics.counter("grpc_server_started_total",
                        "Total number of RPCs started on the server.", labels),
                metrics.counter("grpc_server_msg_received_total",
                        "Total number of RPC stream messages received on the server.", labels),
                metrics.counter("grpc_server_msg_sent_total",
                        "Total number of gRPC stream messages sent by the server.", labels),
                handledCounters(labels),
                metrics.histogram("grpc_server_handling_seconds",
                        "Histogram of response latency (seconds) of gRPC that had been "
                                + "application-level handled by the server.",
                        labels, BUCKET_SECONDS),
                receivedBytes, sentBytes);
    }

    private Counter[] handledCounters(Map<String, String> labels) {
        Counter[] byCode = new Counter[StatusCode.values().length];
        for (StatusCode code : StatusCode.values()) {
            Map<String, String> withCode = new LinkedHashMap<>();
            withCode.put("grpc_code", name(code));
            withCode.putAll(labels);
            byCode[code.number()] = metrics.counter("grpc_server_handled_total",
                    "Total number of RPCs completed on the server, "
                            + "regardless of success or failure.",
                    withCode);
        }
        return byCode;
    }

    private static String type(Route<?, ?> route) {
        return switch (route) {
            case Route.OfUnary<?, ?, ?> unary -> "unary";
            case Route.OfServerStreaming<?, ?, ?> streaming -> "server_stream";
            case Route.OfBidirectional<?, ?, ?> bidirectional -> "bidi_stream";
        };
    }

    /// Returns the name of a status code as Go's gRPC library writes it, such as `InvalidArgument`.
    private static String name(StatusCode code) {
        if (code == StatusCode.OK) {
            return "OK";
        }
        var name = new StringBuilder();
        for (String word : code.name().split("_")) {
            name.append(word.charAt(0)).append(word.substring(1).toLowerCase(Locale.ROOT));
        }
        return name.toString();
    }
}
