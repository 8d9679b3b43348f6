package kv.admin.overview;

import java.time.Duration;
import java.util.function.Supplier;
import kv.admin.frame.Area;
import kv.admin.frame.Call;
import kv.admin.frame.Live;
import kv.api.spi.client.ClientSession;
import kv.client.members.MemberMetrics;

/// The page `/`: the state of the cluster in one sentence, with members, alarms and figures.
public final class OverviewArea implements AutoCloseable {

    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final StatusFeed feed;

    /// @param metrics returns the metrics of the member; may throw
    /// @param session reads the metrics of the other members
    public OverviewArea(Supplier<String> metrics, ClientSession session) {
        feed = new StatusFeed(metrics, new MemberMetrics(session));
    }

    /// The page and its calls.
    public Area area() {
        return Area.of(Area.FIRST, "Overview",
                Call.read("status", "Returns verdict, cluster, members, alarms, figures and calls."
                        + " Counters are cumulative; unknown values are omitted.")
                        .withoutLogin()
                        .returns(Status.class, feed::document),
                Call.read("status/hour", "Returns requests, latencies, size and leader changes of"
                        + " each member in the last hour.")
                        .withoutLogin()
                        .returns(ClusterHour.Hour.class, feed::charts),
                Call.live("status/live", "Sends the state of the cluster every two seconds.")
                        .withoutLogin()
                        .returns(Status.class,
                                visit -> Live.every(INTERVAL, () -> feed.document(visit))));
    }

    /// Starts to record the figures of the last hour.
    public void start() {
        feed.record();
    }

    @Override
    public void close() {
        feed.close();
    }
}
