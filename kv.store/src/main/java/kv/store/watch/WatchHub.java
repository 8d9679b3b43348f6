package kv.store.watch;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.service.ReplyStream;
import kv.store.range.Pins;
import kv.store.watch.event.EventBatch;
import kv.store.watch.event.EventRing;
import kv.store.watch.event.PrevReader;
import kv.store.watch.event.PrevValues;

/// The watchers of all connections of one event loop. Everything here runs on that event loop,
/// unless its comment says otherwise.
///
/// The hub has a revision: its synced watchers have received every event up to it. A turn
///
/// 1. delivers the batches that were published since then, from the feed's ring;
/// 2. continues the [AccessReviews];
/// 3. catches up some of the watchers that are behind;
/// 4. responds to progress requests that have waited for these;
/// 5. sends some of the due [ProgressReports].
public final class WatchHub {

    private static final int BATCHES_PER_TURN = 64;
    private static final int REPORTS_PER_TURN = 1_000;
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final WatchFeed feed;
    private final Executor loop;
    private final Shared shared;
    private final AtomicBoolean called = new AtomicBoolean();
    private final WatcherTable table = new WatcherTable();
    private final Delivery delivery;
    private final CatchUps catchUps;
    private final Timers timers;
    private long revision;
    private Pin pin;
    private int watchers;
    private int watchersWithPrev;

    /// What all hubs share.
    ///
    /// @param reads runs the scans of watchers that are behind
    /// @param catchUpPrevs reads previous pairs for watchers that catch up from the ring
    /// @param livePrevs reads previous pairs for synced watchers, on threads that no catch-up uses
    /// @param nowNs the clock
    public record Shared(Executor reads, PrevReader catchUpPrevs, PrevReader livePrevs,
            LongSupplier nowNs, Scheduler scheduler, WatchLimits limits) {
    }

    /// Runs tasks on event loops after a delay.
    @FunctionalInterface
    public interface Scheduler {

        /// Called on the event loop.
        void schedule(Executor loop, long delayNs, Runnable task);
    }

    /// A revision that is pinned for reading: compaction keeps the history from it on.
    private record Pin(Pins pins, long revision) {

        /// Pins the revision.
        ///
        /// @return false if a compaction has already removed that history
        boolean take() {
            return pins.pin(revision);
        }

        void end() {
            pins.unpin(revision);
        }
    }

    /// @param loop the event loop, which has a single thread
    public WatchHub(WatchFeed feed, Executor loop, Shared shared) {
        this.feed = feed;
        this.loop = loop;
        this.shared = shared;
        delivery = new Delivery(table, feed.headers());
        catchUps = new CatchUps(this, feed, shared.catchUpPrevs());
        timers = new Timers(this);
    }

    /// Opens the stream of a client.
    public WatchStream open(ReplyStream<WatchResponse> reply) {
        return open(reply, () -> true, "", () -> ReadRights.UNRESTRICTED);
    }

    /// Opens the stream of a client that may be limited.
    ///
    /// @param takesEvents while it is false, watchers fall behind, but requests get their
    ///     responses. The reply must become ready again afterwards
    /// @param holder the client for which the [WatcherMemory] counts the watchers
    /// @param rights returns what the client may read in the newest published state
    public WatchStream open(ReplyStream<WatchResponse> reply, BooleanSupplier takesEvents,
            String holder, Supplier<ReadRights> rights) {
        counts().streams(1);
        var stream = new WatchStream(this, reply, takesEvents, feed.nextStream(), holder, rights);
        catchUps.reviews().onOpened(stream.access());
        return stream;
    }

    Executor loop() {
        return loop;
    }

    /// Called when a stream begins or ends to wait for the memory of a response.
    void awaitsMemory(boolean waits) {
        catchUps.awaitsMemory(waits);
    }

    /// Schedules a turn if none is scheduled. Any thread.
    void wake() {
        if (called.compareAndSet(false, true)) {
            execute(this::turn);
        }
    }

    /// Runs a task on the event loop, unless that has ended. Any thread.
    void execute(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException stopped) {
            called.set(true); // the event loop has ended, and its connections too
            feed.unregister(this); // or each compaction would wait for its watchers
        }
    }

    private void turn() {
        called.set(false);
        boolean more = deliverNew(BATCHES_PER_TURN);
        more |= catchUps.reviews().run();
        more |= catchUps.run();
        catchUps.settleProgress();
        more |= table.reports.send(REPORTS_PER_TURN);
        showNeededRevision();
        if (more) {
            wake();
        }
    }

    /// Reports progress in the next turns. Any thread.
    void onCompaction() {
        execute(() -> {
            deliverAll();
            table.reports.markDue(table);
            wake();
        });
    }

    /// Reports progress to all clients that are ready. Any thread.
    ///
    /// @return a future that completes when the protocols have the responses
    CompletableFuture<Void> onStopping() {
        return new CompletableFuture<Void>().completeAsync(() -> {
            deliverAll();
            table.reports.markDue(table);
            table.reports.send(Integer.MAX_VALUE);
            return null;
        }, this::execute);
    }

    /// The oldest revision that this hub's watchers need: the one before their next events, which
    /// has the previous pairs. It may be too low until the next turn. Any thread.
    long neededRevision() {
        return table.held.publishedRevision();
    }

    private void showNeededRevision() {
        table.held.publish(revision);
    }

    /// Delivers everything that was published before this call.
    void deliverAll() {
        deliverNew(Integer.MAX_VALUE);
    }

    /// Delivers some of the new batches.
    ///
    /// @return whether there is more to deliver
    private boolean deliverNew(int batches) {
        if (watchers == 0) {
            return false;
        }
        EventRing ring = feed.ring();
        long before = revision;
        for (int n = 0; n < batches && revision < ring.lastRevision(); n++) {
            EventBatch batch = ring.find(revision + 1);
            if (batch == null) {
                skipLost(ring.lastRevision());
            } else {
                PrevValues prevs = new PrevValues(batch, feed.reads(), shared.livePrevs());
                delivery.deliver(table.synced, batch, prevs, 0);
                revision = batch.lastRevision();
            }
        }
        if (pin != null && (revision != before || pin.pins().retired())) {
            pin();
        }
        return revision < ring.lastRevision();
    }

    /// Called when the ring no longer contains the next batch. All synced watchers fall behind.
    private void skipLost(long last) {
        for (int slot = 0; slot < table.end(); slot++) {
            if (!table.synced.contains(slot)) {
                continue;
            }
            Watcher watcher = table.at(slot);
            watcher.skipTo(revision + 1);
            if (watcher.next() <= last) {
                fallBehind(watcher);
            }
        }
        revision = last;
    }

    /// Pins the hub's revision, so that the previous key-value pairs of the next events stay
    /// readable.
    private void pin() {
        Pin old = pin;
        pin = null; // deliverAll() below must not pin again
        while (pin == null && watchersWithPrev > 0) {
            Pins pins = feed.reads().pins();
            // A retired state grants only a pin without history, and its successor may take long.
            Pin wanted = new Pin(pins, pins.retired() ? Long.MAX_VALUE : revision);
            if (wanted.take()) {
                pin = wanted;
            } else {
                deliverAll();
            }
        }
        if (old != null) {
            old.end();
        }
    }

    /// Called before a watcher is added to the table.
    ///
    /// @return the revision after which the watcher receives all events
    long register(WatchOptions options) {
        deliverAll();
        if (watchers++ == 0) {
            feed.register(this);
            revision = feed.reads().revision();
        }
        counts().watchers(1);
        if (options.prevKv() && watchersWithPrev++ == 0) {
            pin();
        }
        return revision;
    }

    /// Places a new watcher. One that starts below the compact revision holds no history, so it is
    /// canceled even if the history is still there.
    void admit(Watcher watcher) {
        if (watcher.next() <= revision) {
            // kvd-apply publishes a compaction and then reads the needed revision. The order here
            // is the reverse, so one of the two sees the other.
            watcher.stream().holdHistory(watcher);
            showNeededRevision();
            watcher.holdHistory(watcher.next() >= feed.reads().compactRevision());
        }
        place(watcher);
        showNeededRevision();
    }

    /// Makes a watcher synced, or behind if it has missed events.
    void place(Watcher watcher) {
        if (watcher.next() > revision) {
            watcher.holdHistory(false);
            watcher.enter(Watcher.State.SYNCED);
            table.synced.add(watcher.slot());
            table.reports.onSynced(watcher);
            counts().settled(1);
        } else {
            watcher.enter(Watcher.State.BEHIND);
            watcher.stream().fallBehind(watcher);
        }
    }

    /// Called when a watcher could not accept a batch. It is now behind.
    void fallBehind(Watcher watcher) {
        if (watcher.state() == Watcher.State.SYNCED) {
            watcher.stream().holdHistory(watcher);
        }
        withdraw(watcher);
        watcher.enter(Watcher.State.BEHIND);
        watcher.stream().fallBehind(watcher);
    }

    /// Stops the events of a watcher whose client has lost the right, until [CatchUps] cancels it.
    void suspend(Watcher watcher) {
        if (watcher.state() == Watcher.State.SYNCED) {
            watcher.skipTo(revision + 1);
            fallBehind(watcher);
        } else if (watcher.state() == Watcher.State.CATCHING_UP) {
            fallBehind(watcher);
        }
    }

    /// Queues a stream whose rights have changed.
    void queueReview(StreamAccess stream) {
        catchUps.reviews().queue(stream);
        wake();
    }

    private void withdraw(Watcher watcher) {
        if (watcher.state() == Watcher.State.SYNCED) {
            table.synced.remove(watcher.slot());
            counts().settled(-1);
        } else if (watcher.state() == Watcher.State.CANCELED) {
            counts().settled(-1);
        } else if (watcher.state() == Watcher.State.CATCHING_UP) {
            catchUps.withdraw(watcher);
        }
    }

    /// Cancels a watcher that is behind and cannot be caught up.
    ///
    /// @param reason the response to the client, which contains the reason; this method adds the
    ///     watch id
    void cancel(Watcher watcher, WatchResponse.Builder reason) {
        watcher.holdHistory(false);
        watcher.enter(Watcher.State.CANCELED);
        counts().settled(1);
        watcher.stream().canceled(watcher, reason);
    }

    /// Called before a watcher is removed from the table.
    void unregister(Watcher watcher) {
        withdraw(watcher);
        watcher.holdHistory(false);
        showNeededRevision();
        counts().watchers(-1);
        // `pin` can be null here: pin() delivers events while it replaces the pin, and a delivery
        // can end a stream.
        if (watcher.has(Watcher.Flag.PREV_KV) && --watchersWithPrev == 0 && pin != null) {
            pin.end();
            pin = null;
        }
        if (--watchers == 0) {
            feed.unregister(this);
        }
    }

    /// Queues a stream that has watchers behind and whose client is ready for more.
    void queueCatchUp(WatchStream stream) {
        catchUps.add(stream);
    }

    /// Remembers a progress request until the stream's watchers have caught up. Several requests
    /// get one response.
    void awaitProgress(WatchStream stream) {
        catchUps.awaitProgress(stream);
    }

    void closed(WatchStream stream) {
        catchUps.remove(stream);
        catchUps.reviews().onClosed(stream.access());
        table.reports.onClosed(stream);
        counts().streams(-1);
    }

    /// Runs a read on another thread, and then the returned task on this event loop.
    ///
    /// @param onFailure runs on this event loop after a pause if the read was rejected or has
    ///         failed
    void read(Supplier<Runnable> reading, Runnable onFailure) {
        Runnable later = () -> timers.at(nowNs() + RETRY_NS, onFailure);
        try {
            shared.reads().execute(() -> {
                Runnable then = later;
                try {
                    then = reading.get();
                } finally {
                    execute(then);
                }
            });
        } catch (RejectedExecutionException full) {
            later.run();
        }
    }

    void schedule(long delayNs, Runnable task) {
        shared.scheduler().schedule(loop, delayNs, task);
    }

    WatcherTable table() {
        return table;
    }

    Timers timers() {
        return timers;
    }

    long nowNs() {
        return shared.nowNs().getAsLong();
    }

    WatchLimits limits() {
        return shared.limits();
    }

    long revision() {
        return revision;
    }

    Delivery delivery() {
        return delivery;
    }

    WatchCounts counts() {
        return feed.counts();
    }

    ResponseHeader header(long at) {
        return feed.headers().apply(at);
    }

    /// Creates a response with the store's newest revision, after delivering all events up to it.
    WatchResponse.Builder response() {
        if (watchers == 0) {
            return WatchResponse.newBuilder().setHeader(header(feed.reads().revision()));
        }
        deliverAll();
        return responseAtHubRevision();
    }

    /// Creates a response with the hub's revision. The store may be newer, but a response must not
    /// contain a revision whose events a watcher has not received yet.
    WatchResponse.Builder responseAtHubRevision() {
        return WatchResponse.newBuilder().setHeader(header(revision));
    }
}
