package kv.store.watch;

import static kv.store.column.Slots.NONE;

/// The rows of the [WatcherTable] that belong to one stream, in the order of their creation, and
/// the queue of those that have to catch up. Confined to the hub's event loop.
final class StreamWatchers {

    private final WatcherTable table;
    private final WatchStream stream;
    private final String holder;
    private final long idOffset;
    private int first = NONE;
    private int firstBehind = NONE;
    private int size;

    StreamWatchers(WatcherTable table, WatchStream stream, long streamNumber, String holder) {
        this.table = table;
        this.stream = stream;
        this.holder = holder;
        idOffset = table.idOffset(streamNumber);
    }

    WatchStream stream() {
        return stream;
    }

    /// The client for which the [WatcherMemory] counts these watchers.
    String holder() {
        return holder;
    }

    long idOffset() {
        return idOffset;
    }

    int size() {
        return size;
    }

    /// Finds a watcher; null if there is none with this id.
    Watcher find(long id) {
        return table.find(this, id);
    }

    /// The oldest watcher; null if there is none.
    Watcher first() {
        return first == NONE ? null : table.at(first);
    }

    /// The watcher after another; null if that one is the last, or is gone.
    Watcher after(Watcher watcher) {
        int slot = watcher.gone() ? NONE : table.ofStreams.after(first, watcher.slot());
        return slot == NONE ? null : table.at(slot);
    }

    /// Adds a watcher whose id is not in use.
    ///
    /// @param next the first revision that it receives
    Watcher add(long id, WatchOptions options, long next) {
        Watcher watcher = table.add(this, id);
        watcher.initialize(options, next);
        first = table.ofStreams.append(first, watcher.slot());
        size++;
        return watcher;
    }

    /// Removes a watcher that the hub has unregistered.
    void remove(Watcher watcher) {
        int slot = watcher.slot();
        if (table.behind.contains(slot)) {
            firstBehind = table.behind.remove(firstBehind, slot);
        }
        first = table.ofStreams.remove(first, slot);
        table.remove(slot);
        size--;
    }

    boolean anyBehind() {
        return firstBehind != NONE;
    }

    /// Queues a watcher that has to catch up, unless it is already queued.
    void addBehind(Watcher watcher) {
        if (!watcher.gone() && !table.behind.contains(watcher.slot())) {
            firstBehind = table.behind.append(firstBehind, watcher.slot());
        }
    }

    /// Removes and returns the next watcher that has to catch up; null if there is none.
    Watcher pollBehind() {
        if (!anyBehind()) {
            return null;
        }
        Watcher watcher = table.at(firstBehind);
        firstBehind = table.behind.remove(firstBehind, firstBehind);
        return watcher;
    }
}
