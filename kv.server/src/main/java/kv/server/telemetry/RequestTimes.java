package kv.server.telemetry;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.command.OutcomeTimes;
import kv.member.loop.Clock;

/// `etcd_server_request_duration_seconds`: time from the call of a service to its response, by the
/// type of the request and by success. Any thread.
final class RequestTimes {

    private static final double[] BUCKETS = OutcomeTimes.doubling(0.001, 14);

    private final MetricRegistry metrics;
    private final Clock clock;
    private final SlowCalls slow;
    private final Map<String, Kind> kinds = new ConcurrentHashMap<>();

    /// @param slow logs slow requests
    RequestTimes(MetricRegistry metrics, Clock clock, SlowCalls slow) {
        this.metrics = metrics;
        this.clock = clock;
        this.slow = slow;
    }

    /// Creates the histograms of one request type.
    ///
    /// @param method full name of the gRPC method
    Kind kind(String type, String method) {
        return kinds.computeIfAbsent(type, name -> new Kind(name, method));
    }

    /// The histograms of one request type.
    final class Kind {

        private final OutcomeTimes seconds;
        private final String method;

        private Kind(String type, String method) {
            this.method = method;
            seconds = new OutcomeTimes(metrics, "etcd_server_request_duration_seconds",
                    "Response latency distribution in seconds for each type.",
                    Map.of("type", type), BUCKETS);
        }

        long now() {
            return clock.nowNs();
        }

        /// Records the duration of a request.
        ///
        /// @return the duration in nanoseconds
        long answered(long startNs) {
            long tookNs = now() - startNs;
            seconds.observe(true, tookNs);
            return tookNs;
        }

        void refused(TimedReply<?> reply) {
            long tookNs = now() - reply.startNs();
            seconds.observe(false, tookNs);
            if (tells(tookNs)) {
                tell(reply, 0, 0, tookNs);
            }
        }

        /// Whether a request of this duration must be logged.
        boolean tells(long tookNs) {
            return slow.tells(tookNs);
        }

        /// Logs a request.
        ///
        /// @param keys number of keys in the response
        /// @param sizeBytes size of the response; 0 if the request failed
        void tell(TimedReply<?> reply, long keys, long sizeBytes, long tookNs) {
            slow.tell(method, reply, keys, sizeBytes, tookNs);
        }
    }
}
