package kv.store.watch;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.store.range.Interval;
import kv.store.range.KeyReads;
import kv.store.watch.Watcher.Flag;
import kv.store.watch.event.EventBatch;
import kv.store.watch.event.EventCollector;
import kv.store.watch.event.EventFilter;
import kv.store.watch.event.HistoryScan;
import kv.store.watch.event.KeySet;
import kv.store.watch.event.PrevReader;
import kv.store.watch.event.PrevValues;
import kv.store.watch.ranges.RangeIndex;

/// Delivers missed events to watchers that are behind. Reads these events from the ring of recent
/// batches if it still contains them, otherwise from storage on kvd-watch. Confined to the hub's
/// event loop.
///
/// One pass serves a group of watchers whose next revisions are close to that of the watcher that
/// has waited longest. Each hub has at most one pass that reads from storage. A watcher is canceled
/// instead if its history is gone, or if its client may no longer read its keys.
final class CatchUps {

    private static final int WATCHERS = 512;
    private static final int LEAST_SHARE = 16;
    private static final long NEAR = 10_000;
    private static final int PASSES_PER_TURN = 8;

    private final WatchHub hub;
    private final WatchFeed feed;
    private final PrevReader prevReader;
    private final ArrayDeque<WatchStream> queue = new ArrayDeque<>();
    /// The watchers of the pass whose events are being delivered.
    private final RangeIndex index;
    private final Set<WatchStream> awaitingProgress = new LinkedHashSet<>();
    private final AccessReviews reviews;
    private boolean reading;
    /// The watchers of the pass that reads from storage; empty if there is none, or if their
    /// streams have ended. kvd-watch reads this field.
    private volatile List<Watcher> scanWatchers = List.of();
    private boolean gathering;
    private int awaitingMemory;

    CatchUps(WatchHub hub, WatchFeed feed, PrevReader prevReader) {
        this.hub = hub;
        this.feed = feed;
        this.prevReader = prevReader;
        index = new RangeIndex(hub.table().keys);
        reviews = new AccessReviews(feed);
    }

    /// The reviews, which find the watchers that must be canceled here for lack of rights.
    AccessReviews reviews() {
        return reviews;
    }

    /// Queues a stream whose watchers are behind, and schedules a run if none is scheduled.
    void add(WatchStream stream) {
        queue.add(stream);
        if (!gathering) {
            hub.wake();
        }
    }

    void remove(WatchStream stream) {
        queue.remove(stream);
        awaitingProgress.remove(stream);
        if (scanWatchers.stream().allMatch(Watcher::gone)) {
            scanWatchers = List.of();
        }
    }

    void awaitsMemory(boolean waits) {
        awaitingMemory += waits ? 1 : -1;
        if (!waits && !queue.isEmpty()) {
            hub.wake();
        }
    }

    void awaitProgress(WatchStream stream) {
        awaitingProgress.add(stream);
    }

    /// Responds to the progress requests that need not wait any longer.
    void settleProgress() {
        if (awaitingProgress.isEmpty()) {
            return;
        }
        // A copy, because a response may end a stream.
        for (WatchStream stream : List.copyOf(awaitingProgress)) {
            if (stream.settleProgress()) {
                awaitingProgress.remove(stream);
            }
        }
    }

    /// Called when a watcher leaves its pass.
    void withdraw(Watcher watcher) {
        index.remove(watcher.slot());
    }

    /// Serves up to [#PASSES_PER_TURN] groups of watchers. While the events of one group are read
    /// from storage, only groups whose events are still in the ring can be served.
    ///
    /// @return whether another call could serve more watchers at once
    boolean run() {
        for (int pass = 0; pass < PASSES_PER_TURN && !queue.isEmpty(); pass++) {
            if (awaitingMemory > 0 && hub.counts().waitingBytes() >= hub.limits().waitingBytes()) {
                return false; // further events could only be queued too
            }
            Group group = new Group();
            gathering = true;
            group.gather();
            gathering = false;
            if (!group.watchers.isEmpty()) {
                start(group);
            } else if (reading) {
                return false;
            }
        }
        return !queue.isEmpty();
    }

    private void start(Group group) {
        if (group.recent) {
            EventBatch batch = fromRing(group);
            if (batch != null) {
                deliverRecent(group.watchers, batch);
                return;
            }
            if (reading) {
                group.watchers.forEach(this::release);
                return;
            }
        }
        EventFilter filter = group.filter();
        long from = group.first();
        // The store may be newer than the hub. A watcher that passed the hub would then get a
        // progress response below its last event.
        long last = hub.revision();
        reading = true;
        scanWatchers = group.watchers;
        hub.read(() -> {
            HistoryScan.Result result = scanWatchers.isEmpty() ? new HistoryScan.Unavailable()
                    : new HistoryScan(feed.reads(), filter, from, hub.limits().revisionBytes())
                            .run(last);
            return () -> scanned(group.watchers, result);
        }, () -> scanned(group.watchers, new HistoryScan.Unavailable()));
    }

    private void scanned(List<Watcher> watchers, HistoryScan.Result result) {
        reading = false;
        scanWatchers = List.of();
        switch (result) {
            case HistoryScan.Found found -> deliver(watchers, found.batch(), found.prevs());
            case HistoryScan.TooLarge found -> tooLarge(watchers, found.revision());
            case HistoryScan.Unavailable none -> watchers.forEach(this::release);
        }
        hub.wake();
        settleProgress(); // before the next events let the watchers fall behind again
    }

    /// Called when the events of a group need too much memory together. The watchers are then
    /// caught up one by one, because the events of each may fit.
    private void tooLarge(List<Watcher> watchers, long revision) {
        if (watchers.size() > 1) {
            watchers.forEach(watcher -> watcher.set(Flag.ALONE, true));
            watchers.forEach(this::release);
        } else if (watchers.getFirst().state() == Watcher.State.CATCHING_UP) {
            hub.cancel(watchers.getFirst(), WatchResponse.newBuilder()
                    .setHeader(hub.header(hub.revision()))
                    .setCancelReason("kvd: the events of revision " + revision + " need more than "
                            + (hub.limits().revisionBytes() >> 20) + " MiB; watch fewer keys, or"
                            + " watch without previous key-value pairs"));
        }
    }

    /// Ends the pass for a watcher. If it is still behind, it waits for another one.
    private void release(Watcher watcher) {
        if (watcher.state() == Watcher.State.CATCHING_UP) {
            withdraw(watcher);
            hub.place(watcher);
        }
    }

    private EventBatch fromRing(Group group) {
        KeySet keys = group.keys(false);
        long from = group.first();
        EventCollector gathering = new EventCollector(from, hub.limits().revisionBytes());
        long last = from - 1;
        while (last < hub.revision()) {
            EventBatch batch = feed.ring().find(last + 1);
            if (batch == null) {
                return last < from ? null : gathering.build(last);
            }
            long end = gathering.addAll(batch, last + 1, keys);
            if (end < batch.lastRevision()) {
                return gathering.build(end);
            }
            last = end;
        }
        return gathering.build(last);
    }

    /// Delivers events from the ring. If a watcher needs more previous key-value pairs than
    /// [PrevValues] gives an event loop, the next pass reads its events from storage.
    private void deliverRecent(List<Watcher> watchers, EventBatch batch) {
        KeyReads reads = feed.reads();
        long before = batch.firstRevision() - 1;
        boolean pinned = reads.pins().pin(before);
        try {
            deliver(watchers, batch, new PrevValues(batch, reads, prevReader));
        } finally {
            if (pinned) {
                reads.pins().unpin(before);
            }
        }
    }

    private void deliver(List<Watcher> watchers, EventBatch batch, PrevValues prevs) {
        try {
            hub.deliverAll();
            for (Watcher watcher : watchers) {
                if (watcher.state() == Watcher.State.CATCHING_UP) {
                    index.add(watcher.slot());
                }
            }
            hub.delivery().deliver(index, batch, prevs, hub.revision());
            for (Watcher watcher : watchers) {
                if (watcher.state() == Watcher.State.CATCHING_UP) {
                    watcher.skipTo(batch.lastRevision() + 1);
                    watcher.set(Flag.ALONE, false);
                }
            }
        } finally {
            watchers.forEach(this::release);
        }
    }

    /// A group of watchers that one pass serves.
    private final class Group {

        private final List<Watcher> watchers = new ArrayList<>();
        private final List<Watcher> kept = new ArrayList<>();
        private boolean recent;
        /// The number of watchers that have ended for lack of rights.
        private int denied;

        KeySet keys(boolean onlyWithPrev) {
            List<Interval> intervals = new ArrayList<>(watchers.size());
            for (Watcher watcher : watchers) {
                if (!onlyWithPrev || watcher.has(Flag.PREV_KV)) {
                    intervals.add(watcher.interval());
                }
            }
            return KeySet.of(intervals);
        }

        EventFilter filter() {
            return new EventFilter(keys(false), keys(true),
                    watchers.stream().anyMatch(watcher -> watcher.has(Flag.PUTS)),
                    watchers.stream().anyMatch(watcher -> watcher.has(Flag.DELETIONS)));
        }

        long first() {
            long first = Long.MAX_VALUE;
            for (Watcher watcher : watchers) {
                first = Math.min(first, watcher.next());
            }
            return first;
        }

        /// Selects some watchers from each queued stream.
        void gather() {
            int streams = queue.size();
            int share = Math.max(LEAST_SHARE, WATCHERS / streams);
            for (int i = 0; i < streams && watchers.size() + denied < WATCHERS; i++) {
                WatchStream stream = queue.poll();
                stream.catchUpTaken();
                for (int n = 0; n < share; n++) {
                    Watcher watcher = stream.pollBehind();
                    if (watcher == null) {
                        break;
                    }
                    denied += stream.access().endIfDenied(watcher);
                    if (!watcher.gone()) {
                        take(watcher);
                    }
                }
                stream.requestCatchUp();
            }
            watchers.removeIf(Watcher::gone); // a response may have ended their stream
            kept.forEach(watcher -> watcher.stream().fallBehind(watcher));
        }

        private void take(Watcher watcher) {
            KeyReads reads = feed.reads();
            long oldest = watcher.has(Flag.HOLDS_HISTORY)
                    ? reads.pins().removedBelow() : reads.compactRevision();
            if (watcher.next() < oldest) {
                hub.cancel(watcher, WatchResponse.newBuilder()
                        .setHeader(hub.header(0))
                        .setCompactRevision(feed.reads().compactRevision()));
            } else if (watcher.next() > hub.revision()) {
                hub.place(watcher); // it was suspended, but its client has the right again
            } else if (fits(watcher)) {
                watcher.enter(Watcher.State.CATCHING_UP);
                watchers.add(watcher);
            } else {
                kept.add(watcher);
            }
        }

        /// Whether the watcher can join the group. The first watcher decides whether the pass reads
        /// from the ring or from storage.
        private boolean fits(Watcher watcher) {
            boolean isRecent = !watcher.has(Flag.FROM_DISK)
                    && feed.ring().lastRevision() >= hub.revision()
                    && feed.ring().find(watcher.next()) != null;
            if (watchers.isEmpty()) {
                recent = isRecent;
                return isRecent || !reading;
            }
            if (watcher.has(Flag.ALONE) || watchers.getFirst().has(Flag.ALONE)) {
                return false;
            }
            return recent ? isRecent : near(watcher);
        }

        private boolean near(Watcher watcher) {
            long distance = watcher.next() - watchers.getFirst().next();
            return distance >= 0 && distance <= NEAR;
        }
    }
}
