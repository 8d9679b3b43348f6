package kv.store.watch;

import java.util.TreeMap;

/// Tracks the next revision of each watcher of a hub that delays the removal of compacted history,
/// see [Watcher#holdHistory]. Confined to the hub's event loop, except [#publishedRevision].
final class WatchHistoryHolds {

    private final TreeMap<Long, Integer> watcherCountByRevision = new TreeMap<>();
    private volatile long publishedRevision;

    void add(long next) {
        watcherCountByRevision.merge(next, 1, Integer::sum);
    }

    void remove(long next) {
        watcherCountByRevision.computeIfPresent(next,
                (key, count) -> count == 1 ? null : count - 1);
    }

    /// Publishes to other threads the oldest revision that the tracked watchers or the hub's synced
    /// watchers still need.
    void publish(long hubRevision) {
        publishedRevision = watcherCountByRevision.isEmpty()
                ? hubRevision : Math.min(hubRevision, watcherCountByRevision.firstKey() - 1);
    }

    /// The oldest revision that the hub's watchers need, as last published. Any thread.
    long publishedRevision() {
        return publishedRevision;
    }
}
