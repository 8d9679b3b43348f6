package kv.store.watch.ranges;

import static kv.store.column.Slots.NONE;

import java.util.function.IntConsumer;
import kv.api.spi.storage.Slice;
import kv.store.column.IntColumn;
import kv.store.column.SlotLists;
import kv.store.column.Slots;

/// Finds the watchers of a key. Confined to one thread.
///
/// Watchers of the same keys share one *range*, which has a slot of its own. All ranges are in a
/// hash table, which is enough to find single keys. The others are also in an [IntervalTree].
public final class RangeIndex {

    private final WatchedKeys keys;
    private final Slots ranges = new Slots();
    /// For each range, the first slot of its list in `watchers`.
    private final IntColumn firstWatchers = new IntColumn(NONE);
    private final SlotLists watchers = new SlotLists();
    private final IntColumn rangeOfWatcher = new IntColumn(NONE);
    private final IntervalTree tree;
    private int singles;

    /// Creates an empty index for watchers whose ranges are in `keys`.
    public RangeIndex(WatchedKeys keys) {
        this.keys = keys;
        tree = new IntervalTree(keys, firstWatchers);
    }

    /// Whether a watcher is in the index.
    public boolean contains(int watcher) {
        return watchers.contains(watcher);
    }

    /// Adds a watcher that is not in the index.
    public void add(int watcher) {
        long hash = ranges.hash(0, keys.start(watcher));
        hash = keys.single(watcher) ? hash : ranges.hash(hash, keys.end(watcher));
        int range = ranges.find(hash);
        while (range != NONE && !keys.same(firstWatchers.get(range), watcher)) {
            range = ranges.findNext(range);
        }
        if (range != NONE) {
            join(range, watcher);
            return;
        }
        range = ranges.add(hash);
        join(range, watcher);
        if (keys.single(watcher)) {
            singles++;
        } else {
            tree.add(range);
        }
    }

    private void join(int range, int watcher) {
        firstWatchers.set(range, watchers.append(firstWatchers.get(range), watcher));
        rangeOfWatcher.set(watcher, range);
    }

    /// Removes a watcher if it is in the index.
    public void remove(int watcher) {
        if (!contains(watcher)) {
            return;
        }
        int range = rangeOfWatcher.get(watcher);
        int first = watchers.remove(firstWatchers.get(range), watcher);
        if (first == NONE) {
            ranges.remove(range);
            if (keys.single(watcher)) {
                singles--;
            } else {
                tree.remove(range);
            }
        }
        // Only now, because the tree reads the keys of a range from its first watcher.
        firstWatchers.set(range, first);
    }

    /// Passes every range that contains a key to `action`, which must not change the index.
    public void find(Slice key, IntConsumer action) {
        int range = singles == 0 ? NONE : ranges.find(ranges.hash(0, key));
        for (; range != NONE; range = ranges.findNext(range)) {
            int watcher = firstWatchers.get(range);
            if (keys.single(watcher) && keys.compareStart(watcher, key) == 0) {
                action.accept(range);
            }
        }
        tree.find(key, action);
    }

    /// Passes the watchers of a range to `action`, which must not change the index.
    public void forEachWatcher(int range, IntConsumer action) {
        int first = firstWatchers.get(range);
        for (int watcher = first; watcher != NONE; watcher = watchers.after(first, watcher)) {
            action.accept(watcher);
        }
    }
}
