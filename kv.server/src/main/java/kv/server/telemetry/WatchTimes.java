package kv.server.telemetry;

import java.util.Map;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.service.CallContext;
import kv.api.service.EncodedMessage;
import kv.api.service.ReplyStream;
import kv.api.service.RequestSink;
import kv.api.service.WatchService;
import kv.api.spi.metrics.MetricRegistry;
import kv.member.command.OutcomeTimes;
import kv.member.loop.Clock;
import kv.store.watch.event.EventsResponse;

/// Measures how long the responses of watch streams take to be written to their connections.
final class WatchTimes implements WatchService {

    private static final String PREFIX = "etcd_debugging_server_watch_send_loop_";
    private static final double NS_PER_SECOND = 1e9;
    private static final double[] BUCKETS = OutcomeTimes.doubling(0.001, 14);

    private final WatchService service;
    private final Clock clock;
    private final MetricRegistry.Histogram events;
    private final MetricRegistry.Histogram event;
    private final MetricRegistry.Histogram control;
    private final MetricRegistry.Histogram progress;

    WatchTimes(WatchService service, MetricRegistry metrics, Clock clock) {
        this.service = service;
        this.clock = clock;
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

    @Override
    public RequestSink<WatchRequest> watch(CallContext call, ReplyStream<WatchResponse> reply) {
        return service.watch(call, new TimedStream(reply));
    }

    private double secondsSince(long startNs) {
        return (clock.nowNs() - startNs) / NS_PER_SECOND;
    }

    /// Measures the responses of one watch stream. Confined to the call's event loop.
    private final class TimedStream implements ReplyStream<WatchResponse> {

        private final ReplyStream<WatchResponse> reply;

        TimedStream(ReplyStream<WatchResponse> reply) {
            this.reply = reply;
        }

        @Override
        public boolean ready() {
            return reply.ready();
        }

        @Override
        public void onReady(Runnable action) {
            reply.onReady(action);
        }

        @Override
        public void next(WatchResponse message) {
            long startNs = clock.nowNs();
            reply.next(message);
            boolean answersRequest = message.getCreated() || message.getCanceled();
            (answersRequest ? control : progress).observe(secondsSince(startNs));
        }

        @Override
        public void nextEncoded(EncodedMessage<WatchResponse> message) {
            long startNs = clock.nowNs();
            reply.nextEncoded(message);
            double seconds = secondsSince(startNs);
            events.observe(seconds);
            if (message instanceof EventsResponse answer) {
                event.observe(seconds / answer.events().size());
            }
        }

        @Override
        public void complete() {
            reply.complete();
        }

        @Override
        public void fail(KvException refusal) {
            reply.fail(refusal);
        }
    }
}
