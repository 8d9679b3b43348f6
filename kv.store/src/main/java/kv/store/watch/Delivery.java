package kv.store.watch;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.LongFunction;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.store.column.IntColumn;
import kv.store.column.Slots;
import kv.store.watch.event.EventBatch;
import kv.store.watch.event.PrevValues;
import kv.store.watch.event.Selection;
import kv.store.watch.ranges.RangeIndex;

/// Splits a batch of events among the watchers in a [RangeIndex]: looks up each event once, and
/// lets all watchers of the same range share one selection of events. Confined to a hub's event
/// loop.
final class Delivery {

    private final LongFunction<ResponseHeader> headers;
    private final List<Touched> touched = new ArrayList<>();
    /// For each range with events in the current batch, its position in `touched`.
    private final IntColumn positions = new IntColumn(Slots.NONE);
    private final IntConsumer note = this::note;
    /// The watchers of one range. A copy, because they may leave the index while they receive.
    private final List<Watcher> receivers = new ArrayList<>();
    private final IntConsumer addReceiver;
    private int event;

    /// @param headers creates response headers
    Delivery(WatcherTable table, LongFunction<ResponseHeader> headers) {
        this.headers = headers;
        addReceiver = slot -> receivers.add(table.at(slot));
    }

    /// Delivers a batch of events.
    ///
    /// @param headerRevision the revision in all response headers; 0 means the revision of each
    ///     response's last event
    void deliver(RangeIndex index, EventBatch batch, PrevValues prevs, long headerRevision) {
        if (!touched.isEmpty()) {
            throw new IllegalStateException("a request was handled while a response was sent");
        }
        try {
            for (event = 0; event < batch.size(); event++) {
                index.find(batch.key(event), note);
            }
            EncodedHeaders encoded = new EncodedHeaders(headers, headerRevision);
            for (Touched range : touched) {
                index.forEachWatcher(range.slot, addReceiver);
                offer(new Selection(batch, range.events, null, 0, range.count), prevs, encoded);
            }
        } finally {
            // After a failure, the next batch would otherwise reach watchers of other keys.
            for (Touched range : touched) {
                positions.set(range.slot, Slots.NONE);
            }
            touched.clear();
            receivers.clear();
            prevs.releaseState();
        }
    }

    private void offer(Selection events, PrevValues prevs, EncodedHeaders encoded) {
        while (!receivers.isEmpty()) {
            Watcher watcher = receivers.removeLast();
            if (!watcher.gone()) {
                watcher.offer(events, prevs, encoded);
            }
        }
    }

    private void note(int range) {
        if (positions.get(range) == Slots.NONE) {
            positions.set(range, touched.size());
            touched.add(new Touched(range));
        }
        touched.get(positions.get(range)).add(event);
    }

    /// A range, and the events of the current batch in it.
    private static final class Touched {

        private final int slot;
        private int[] events = new int[1];
        private int count;

        Touched(int slot) {
            this.slot = slot;
        }

        void add(int event) {
            if (count == events.length) {
                events = Arrays.copyOf(events, 2 * count);
            }
            events[count++] = event;
        }
    }
}
