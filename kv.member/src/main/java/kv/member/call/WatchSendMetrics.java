package kv.member.call;

import java.util.Map;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.loop.LatencyBySuccess;
import kv.store.watch.event.EventsResponse;

/// Measures how long the responses of watch streams take to be written to their connections.
/// Any thread.
public final class WatchSendMetrics {

    private static final String PREFIX = "etcd_debugging_server_watch_send_loop_";
    private static final double NS_PER_SECOND = 1e9;
    private static final double[] BUCKETS = LatencyBySuccess.doublingBuckets(0.001, 14);

    private final MetricRegistry.Histogram eventsDuration;
    private final MetricRegistry.Histogram perEventDuration;
    private final MetricRegistry.Histogram controlDuration;
    private final MetricRegistry.Histogram progressDuration;

    public WatchSendMetrics(MetricRegistry metrics) {
        eventsDuration = histogram(metrics, "watch_stream_duration_seconds",
                "The total duration in seconds of running through the send loop watch stream "
                        + "response all events.");
        perEventDuration = histogram(metrics, "watch_stream_duration_per_event_seconds",
                "The average duration in seconds of running through the send loop watch stream "
                        + "response, per event.");
        controlDuration =
                histogram(metrics, "control_stream_duration_seconds", "The total duration in "
                        + "seconds of running through the send loop control stream response.");
        progressDuration =
                histogram(metrics, "progress_duration_seconds", "The total duration in seconds "
                        + "of running through the progress loop control stream response.");
    }

    private static MetricRegistry.Histogram histogram(
            MetricRegistry metrics, String name, String help) {
        return metrics.histogram(PREFIX + name, help, Map.of(), BUCKETS);
    }

    /// @param response a `WatchResponse`, or an already encoded response with events
    void observe(Object response, long tookNs) {
        double seconds = tookNs / NS_PER_SECOND;
        if (response instanceof WatchResponse message) {
            (message.getCreated() || message.getCanceled() ? controlDuration : progressDuration)
                    .observe(seconds);
            return;
        }
        eventsDuration.observe(seconds);
        if (response instanceof EventsResponse encoded) {
            perEventDuration.observe(seconds / encoded.events().size());
        }
    }
}
