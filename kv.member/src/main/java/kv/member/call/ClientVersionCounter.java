package kv.member.call;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.spi.metrics.MetricRegistry;

/// Counts calls by the API version that the client sends. Any thread.
public final class ClientVersionCounter {

    private static final String VERSION_KEY = "client-api-version";
    private static final String UNKNOWN = "unknown";

    /// Maximum number of versions that are counted separately, because a client may send any text
    /// as its version. Further versions are counted together as unknown.
    private static final int MAX_VERSIONS = 64;
    /// A longer version is counted as unknown, because a label is kept until the member stops.
    private static final int MAX_VERSION_CHARS = 64;

    private final MetricRegistry metrics;
    private final Map<String, MetricRegistry.Counter> unaryCounters = new ConcurrentHashMap<>();
    private final Map<String, MetricRegistry.Counter> streamCounters = new ConcurrentHashMap<>();

    public ClientVersionCounter(MetricRegistry metrics) {
        this.metrics = metrics;
        unaryCounters.put(UNKNOWN, counter("unary", UNKNOWN));
        streamCounters.put(UNKNOWN, counter("stream", UNKNOWN));
    }

    private MetricRegistry.Counter counter(String type, String version) {
        return metrics.counter("etcd_server_client_requests_total",
                "The total number of client requests per client version.",
                new TreeMap<>(Map.of("type", type, "client_api_version", version)));
    }

    /// @throws KvException if the client's API version is not valid UTF-8
    void count(TrackedCall call) {
        String type = call.request() == null ? "stream" : "unary";
        Map<String, MetricRegistry.Counter> known = call.request() == null
                ? streamCounters : unaryCounters;
        String version = call.metadata(VERSION_KEY).orElse(UNKNOWN);
        MetricRegistry.Counter counter = known.get(version);
        if (counter == null) {
            // Each character of a header's value stands for one byte.
            if (!ByteString.copyFrom(version, StandardCharsets.ISO_8859_1).isValidUtf8()) {
                throw new KvException(ErrorCode.INVALID_CLIENT_API_VERSION);
            }
            counter = known.size() < MAX_VERSIONS && version.length() <= MAX_VERSION_CHARS
                    ? known.computeIfAbsent(version, named -> counter(type, named))
                    : known.get(UNKNOWN);
        }
        counter.increment();
    }
}
