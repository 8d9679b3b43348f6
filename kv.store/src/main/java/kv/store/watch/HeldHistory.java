package kv.store.watch;

import java.util.TreeMap;

/// Tracks the next revision of each watcher of a hub that delays the removal of compacted history,
/// see [Watcher#holdHistory]. Confined to the hub's event loop, except [#shown].
final class HeldHistory {

    private final TreeMap<Long, Integer> watchers = new TreeMap<>();
    private volatile long shown;

    void add(long next) {
        watchers.merge(next, 1, Integer::sum);
    }

    void remove(long next) {
        watchers.computeIfPresent(next, (_, count) -> count == 1 ? null : count - 1);
    }

    /// Publishes to other threads the oldest revision that the tracked watchers or the hub's synced
    /// watchers still need.
    void show(long hubRevision) {
        shown = watchers.isEmpty() ? hubRevision : Math.min(hubRevision, watchers.firstKey() - 1);
    }

    /// The oldest revision that the hub's watchers need, as last published. Any thread.
    long shown() {
        return shown;
    }
}
