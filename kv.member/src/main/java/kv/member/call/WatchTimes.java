package kv.member.call;

import java.util.Map;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.loop.OutcomeTimes;
import kv.store.watch.event.EventsResponse;

/// Measures how long the responses of watch streams take to be written to their connections.
/// Any thread.
public final class WatchTimes {

    private static final String PREFIX = "etcd_debugging_server_watch_send_loop_";
    private static final double NS_PER_SECOND = 1e9;
    private static final double[] BUCKETS = OutcomeTimes.doubling(0.001, 14);

    private final MetricRegistry.Histogram events;
    private final MetricRegistry.Histogram event;
    private final MetricRegistry.Histogram control;
    private final MetricRegistry.Histogram progress;

    public WatchTimes(MetricRegistry metrics) {
        events = histogram(metrics, "watch_stream_duration_seconds", "The total duration in "
                + "seconds of running through the send loop watch stream response all events.");
        event = histogram(metrics, "watch_stream_duration_per_event_seconds", "The average "
                + "duration in seconds of running through the send loop watch stream response, "
                + "per event.");
        control = histogram(metrics, "control_stream_duration_seconds", "The total duration in "
                + "seconds of running through the send loop control stream response.");
        progress = histogram(metrics, "progress_duration_seconds", "The total duration in seconds "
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
            (message.getCreated() || message.getCanceled() ? control : progress).observe(seconds);
            return;
        }
        events.observe(seconds);
        if (response instanceof EventsResponse encoded) {
            event.observe(seconds / encoded.events().size());
        }
    }
}
