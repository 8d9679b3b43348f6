package kv.store.watch;

import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.spi.storage.Slice;
import kv.store.range.KeyReads;
import kv.store.rows.PendingBatch;
import kv.store.schema.BigEndian;
import kv.store.schema.RevisionKey;
import kv.store.watch.event.EventBatch;
import kv.store.watch.event.EventRing;

/// Encodes published changes as events, for all hubs (see [WatchHub]). kvd-apply calls [#published]
/// and [#turn]; the hubs read the ring on their own event loops.
///
/// Nothing is encoded while there are no watchers. No event is lost when a hub registers during a
/// publication:
///
/// 1. The hub registers first and then reads the newest revision.
/// 2. kvd-apply publishes first and then reads the list of hubs.
///
/// So either the hub sees the new revision, or kvd-apply sees the new hub.
public final class WatchFeed {

    private static final WatchHub[] NO_HUBS = new WatchHub[0];
    private static final int RING_BATCHES = 4096;
    private static final int BATCH_BYTES = 1 << 20;

    private final Supplier<KeyReads> newest;
    private final LongFunction<ResponseHeader> headers;
    private final EventRing ring;
    /// If the events of one revision are larger than this, they are not encoded, and watchers read
    /// the events of their keys from storage. Such a revision may delete millions of keys, of which
    /// only a few are watched.
    private final long maxRevisionBytes;
    private final AtomicReference<WatchHub[]> hubs = new AtomicReference<>(NO_HUBS);
    private final WatchCounts counts = new WatchCounts();
    private final AtomicLong streams = new AtomicLong();
    private long published;
    private long compactRevision;
    private boolean news;
    private volatile long userChanges;

    /// @param revision revision of the state that was loaded at start
    /// @param newest returns the newest published state
    /// @param headers creates response headers
    /// @param ringBytes memory for the newest events
    public WatchFeed(long revision, Supplier<KeyReads> newest,
            LongFunction<ResponseHeader> headers, long ringBytes) {
        this.newest = newest;
        this.headers = headers;
        published = revision;
        ring = new EventRing(RING_BATCHES, ringBytes, revision);
        maxRevisionBytes = BATCH_BYTES + ringBytes;
    }

    /// Encodes the changes of a newly published state if there are watchers. Called on kvd-apply.
    public void published(KeyReads state) {
        if (state.revision() != published && hubs.get().length > 0) {
            encode(state);
            news = true;
        }
        published = state.revision();
        announceCompaction(state);
    }

    /// Called on kvd-apply when a snapshot from another member has replaced the state. There are no
    /// events for the changes in between, so the watchers read them from storage.
    public void replaced(KeyReads state) {
        if (hubs.get().length > 0) {
            ring.skipTo(state.revision());
            news = true;
        }
        published = state.revision();
        announceCompaction(state);
    }

    /// Called on kvd-apply when a state with other users or roles has been published. The next
    /// [#turn] starts the [AccessReviews].
    public void onUsersChanged() {
        userChanges = userChanges + 1;
        news = true;
    }

    /// The number of calls of [#onUsersChanged]. Any thread.
    long userChanges() {
        return userChanges;
    }

    /// Called after the state's events are in the ring, so that the reports include these events.
    private void announceCompaction(KeyReads state) {
        if (state.compactRevision() > compactRevision) {
            compactRevision = state.compactRevision();
            for (WatchHub hub : hubs.get()) {
                hub.onCompaction();
            }
        }
    }

    /// Reports progress to the watchers before the member closes their connections. Any thread.
    ///
    /// @return a future that waits for the event loops, but for no client. It never completes if an
    ///     event loop has ended
    public CompletableFuture<Void> onStopping() {
        return CompletableFuture.allOf(Arrays.stream(hubs.get()).map(WatchHub::onStopping)
                .toArray(CompletableFuture<?>[]::new));
    }

    /// Wakes all hubs if there are new events. Called on kvd-apply after each batch of entries.
    public void turn(long nowNs) {
        ring.expire(nowNs);
        if (news) {
            news = false;
            for (WatchHub hub : hubs.get()) {
                hub.wake();
            }
        }
    }

    /// Whether a watcher needs history below a revision, and its client is not to blame. Any
    /// thread.
    public boolean needsHistoryBelow(long revision) {
        return Arrays.stream(hubs.get()).anyMatch(hub -> hub.neededRevision() < revision);
    }

    /// Returns the number of a new stream. It determines how the times of progress notifications
    /// are spread.
    long nextStream() {
        return streams.getAndIncrement();
    }

    /// Counters for the metrics.
    public WatchCounts counts() {
        return counts;
    }

    /// Memory of the events in the ring. Any thread.
    public long heldBytes() {
        return ring.heldBytes();
    }

    private void encode(KeyReads state) {
        if (!state.rows().pendingSince(published + 1)) {
            ring.skipTo(state.revision()); // a revision was committed in parts, or was bumped
            return;
        }
        if (ring.lastRevision() != published) {
            ring.skipTo(published);
        }
        Encoder encoder = new Encoder(published + 1, state.revision(),
                EventBatch.pendingBytes(state, published + 1, slice -> true));
        state.rows().forEachPending(published + 1, state.revision(), encoder);
        encoder.finish(state.revision());
    }

    EventRing ring() {
        return ring;
    }

    /// The newest published state. Any thread.
    KeyReads reads() {
        return newest.get();
    }

    LongFunction<ResponseHeader> headers() {
        return headers;
    }

    /// Adds a hub, which is woken by all later publications.
    void register(WatchHub hub) {
        hubs.updateAndGet(before -> {
            WatchHub[] after = Arrays.copyOf(before, before.length + 1);
            after[before.length] = hub;
            return after;
        });
    }

    /// Removes a hub.
    void unregister(WatchHub hub) {
        hubs.updateAndGet(before -> Arrays.stream(before).filter(other -> other != hub)
                .toArray(WatchHub[]::new));
    }

    /// Encodes rows into batches of about [#BATCH_BYTES]; a revision is never split.
    private final class Encoder implements PendingBatch.RowVisitor {

        private EventBatch.Builder builder;
        private long first;
        private long current;

        Encoder(long first, long last, long sizeBytes) {
            this.first = first;
            int events = (int) Math.min(1024, last - first + 1);
            builder = new EventBatch.Builder((int) Math.min(sizeBytes, BATCH_BYTES), events);
        }

        @Override
        public void row(Slice key, Slice value) {
            long revision = BigEndian.get(key.array(), key.offset());
            if (revision != current && builder.sizeBytes() >= BATCH_BYTES) {
                finish(revision - 1);
                first = revision;
                builder = new EventBatch.Builder(BATCH_BYTES, 1024);
            }
            current = revision;
            if (fits()) {
                builder.add(revision, key.length() == RevisionKey.TOMBSTONE_SIZE, value);
            }
        }

        private boolean fits() {
            return builder.sizeBytes() <= maxRevisionBytes;
        }

        void finish(long last) {
            if (fits()) {
                ring.add(builder.build(first, last));
            } else {
                ring.skipTo(last);
            }
        }
    }
}
