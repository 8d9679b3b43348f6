package kv.plugin.protocol.http2.connection;

import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import kv.api.spi.metrics.MetricRegistry;
import kv.api.spi.metrics.MetricRegistry.Counter;

/// Metrics of the connections and streams that a port has refused or ended. Thread-safe.
public final class Counts {

    /// Why the server has ended a connection or stream. In lower case, this is the value of the
    /// metric label `reason`.
    enum Reason {
        /// The client has violated the protocol, which ends the connection.
        PROTOCOL_ERROR,
        /// The client has violated the protocol, which ends only the stream.
        STREAM_ERROR,
        /// The client has sent too many concurrent requests.
        TOO_MANY_STREAMS,
        /// The requests that wait for memory take too much of it together.
        REQUEST_MEMORY,
        /// The header fields of a request exceed the size limit.
        HEADER_LIMIT,
        /// The client has reset too many requests.
        RESETS,
        /// The client has sent too many SETTINGS, PRIORITY, unknown or empty frames.
        IDLE_FRAMES,
        /// The client has sent pings more often than permitted.
        PINGS,
        /// A frame or a header block was not completed in time.
        HALF_FRAME,
        /// The client does not read the responses, or does not send a request that has memory.
        STALLED,
        /// The client has not responded to a ping of the server.
        SILENT
    }

    private final Map<Reason, Counter> ended = new EnumMap<>(Reason.class);

    /// Registers the metrics.
    public Counts(MetricRegistry metrics) {
        for (Reason reason : Reason.values()) {
            ended.put(reason, metrics.counter("kvd_http2_refused_total",
                    "The total number of HTTP/2 connections and streams ended for a limit or an"
                            + " error of the client.",
                    Map.of("reason", reason.name().toLowerCase(Locale.ROOT))));
        }
    }

    void refused(Reason reason) {
        ended.get(reason).increment();
    }
}
