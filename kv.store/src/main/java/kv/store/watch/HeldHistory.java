package kv.store.watch;

import java.util.TreeMap;

/// The next revisions of the watchers of a hub that hold history, see [Watcher#holdHistory].
/// Confined to the hub's event loop, except [#shown].
final class HeldHistory {

    private final TreeMap<Long, Integer> watchers = new TreeMap<>();
    private volatile long shown;

    void add(long next) {
        watchers.merge(next, 1, Integer::sum);
    }

    void remove(long next) {
        watchers.computeIfPresent(next, (_, count) -> count == 1 ? null : count - 1);
    }

    /// Shows other threads the oldest revision that these watchers or the synced ones need.
    void show(long hubRevision) {
        shown = watchers.isEmpty() ? hubRevision : Math.min(hubRevision, watchers.firstKey() - 1);
    }

    /// The revision that was shown last. Any thread.
    long shown() {
        return shown;
    }
}
