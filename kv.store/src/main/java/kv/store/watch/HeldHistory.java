package kv.store.watch;

import java.util.TreeMap;

/// The next revisions of the watchers of a hub that hold history, see [Watcher#holdHistory].
/// Confined to the hub's event loop.
final class HeldHistory {

    private final TreeMap<Long, Integer> watchers = new TreeMap<>();

    void add(long next) {
        watchers.merge(next, 1, Integer::sum);
    }

    void remove(long next) {
        watchers.computeIfPresent(next, (_, count) -> count == 1 ? null : count - 1);
    }

    /// The lowest next revision; [Long#MAX_VALUE] if there is none.
    long lowest() {
        return watchers.isEmpty() ? Long.MAX_VALUE : watchers.firstKey();
    }
}
