package kv.store.watch;

import java.util.concurrent.TimeUnit;

/// The timers of a stream: progress notifications, once a watcher has requested them, and the
/// limits on how long events are queued and history is held for a slow client. Confined to the
/// hub's event loop.
///
/// The interval of notifications is up to 10 % longer than configured, different for each stream,
/// so that many streams opened together do not send them at the same time.
final class StreamTimes {

    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long SAMPLE_NS = PATIENCE_NS / 10;
    private static final double GOLDEN_RATIO = 0.6180339887498949;

    private final WatchHub hub;
    private final WatchStream stream;
    private final long openedNs;
    private final long intervalNs;
    private Timers.Timer report;
    private Timers.Timer patience;
    private Timers.Timer sample;
    private boolean listened;
    /// For how long the client has delayed the current catch-up.
    private long delayNs;

    /// @param number number of the stream, which determines its interval of notifications
    StreamTimes(WatchHub hub, WatchStream stream, long progressNs, long number) {
        this.hub = hub;
        this.stream = stream;
        openedNs = hub.nowNs();
        intervalNs = progressNs + (long) (number * GOLDEN_RATIO % 1 * progressNs / 10);
    }

    /// Starts the timer for progress notifications if it is not running.
    void reportProgress() {
        if (report == null) {
            long passed = hub.nowNs() - openedNs;
            report = hub.timers().at(
                    openedNs + (passed / intervalNs + 1) * intervalNs, this::report);
        }
    }

    private void report() {
        report = hub.timers().at(report.dueNs() + intervalNs, this::report);
        stream.reportQuiet();
    }

    /// Called when a response is queued for the client. Starts the time limit if it is not running.
    void awaitClient() {
        if (patience == null) {
            listened = false;
            patience = hub.timers().at(hub.nowNs() + PATIENCE_NS, this::look);
        }
    }

    /// Called when the client has accepted a response. Resets the time limit.
    void clientListens() {
        listened = true;
    }

    private void look() {
        patience = null;
        if (!stream.isWaiting()) {
            return;
        }
        if (!listened) {
            stream.dropEvents();
        }
        if (stream.isWaiting()) {
            awaitClient();
        }
    }

    void catchUpBegins() {
        delayNs = 0;
    }

    /// Called when the client delays a catch-up. The delays are sampled and added up, so a client
    /// that reads steadily but too slowly reaches the limit too.
    void measureDelay() {
        if (sample == null) {
            sample = hub.timers().at(hub.nowNs() + SAMPLE_NS, this::sample);
        }
    }

    private void sample() {
        sample = null;
        if (!stream.delayedByClient()) {
            return;
        }
        delayNs += SAMPLE_NS;
        if (delayNs < PATIENCE_NS) {
            measureDelay();
        } else {
            delayNs = 0;
            stream.releaseHistory();
        }
    }

    void stop() {
        hub.timers().cancel(sample);
        hub.timers().cancel(report);
        hub.timers().cancel(patience);
    }
}
