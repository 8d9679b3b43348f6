package kv.plugin.api.v2.store;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import kv.plugin.api.v2.json.EventJson;
import kv.plugin.api.v2.tree.Event;
import kv.plugin.api.v2.tree.V2Error;
import kv.plugin.api.v2.tree.V2Failure;

/// The latest events since the start of this member, for watchers that start in the past. Confined
/// to `kvd-v2`.
final class History {

    /// Maximum number of events, the same as in etcd.
    static final int CAPACITY = 1_000;

    private final Deque<Event> events = new ArrayDeque<>();
    private final long maxBytes;
    private long sizeBytes;
    private long start;

    /// @param maxBytes above this size, older events are removed before the capacity is reached
    History(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /// Removes all events.
    ///
    /// @param firstIndex the index of the next event
    void restart(long firstIndex) {
        events.clear();
        sizeBytes = 0;
        start = firstIndex;
    }

    void add(Event event) {
        events.add(event);
        sizeBytes += EventJson.expectedBytes(event);
        while (events.size() > CAPACITY || sizeBytes > maxBytes && events.size() > 1) {
            sizeBytes -= EventJson.expectedBytes(events.remove());
            start = events.element().index();
        }
    }

    /// Returns the events from an index on that a watcher is interested in.
    ///
    /// @param index the index of the last change, for the error
    /// @throws V2Failure if some of these events may already be removed
    List<Event> since(long since, Interest interest, long index) {
        if (since < start) {
            throw new V2Failure(V2Error.EVENT_INDEX_CLEARED, "the requested history has been"
                    + " cleared [" + start + "/" + since + "]", index);
        }
        return events.stream().filter(event -> event.index() >= since)
                .filter(interest::concerns).toList();
    }
}
