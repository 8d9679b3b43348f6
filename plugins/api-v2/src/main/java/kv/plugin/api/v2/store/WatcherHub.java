package kv.plugin.api.v2.store;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import kv.plugin.api.v2.tree.Event;
import kv.plugin.api.v2.tree.V2Failure;

/// The clients that wait for events. Confined to `kvd-v2`.
final class WatcherHub {

    private final History history = new History(Runtime.getRuntime().maxMemory() / 16);
    private final Set<Watcher> waiting = new LinkedHashSet<>();

    /// Removes the past events and ends all waits. These clients may have missed events, so they
    /// must send a new request.
    ///
    /// @param index the index of the last change before the new history
    void restart(long index) {
        // Before the first change, no event is missing from the history.
        history.restart(index == Replica.FIRST_INDEX ? 0 : index + 1);
        waiting.forEach(Watcher::end);
        waiting.clear();
    }

    /// Adds a client, and sends it the past events that it requests.
    ///
    /// @param index the index of the last change
    /// @throws V2Failure if some of these events are no longer available
    void add(Watcher watcher, long index) {
        if (watcher.gone()) {
            return;
        }
        List<Event> past = watcher.since() == 0 ? List.of()
                : history.since(watcher.since(), watcher.interest(), index);
        watcher.begin(index);
        for (Event event : past) {
            if (!watcher.next(event)) {
                return;
            }
        }
        waiting.add(watcher);
    }

    void remove(Watcher watcher) {
        if (waiting.remove(watcher)) {
            watcher.end();
        }
    }

    /// Ends the waits of clients that have lost their right.
    void removeDenied() {
        waiting.stream().filter(watcher -> !watcher.allowed()).toList().forEach(this::remove);
    }

    /// Passes a new event to the clients that are interested in it.
    ///
    /// @param removed the paths of the nodes that were deleted together with the event's node
    void publish(Event event, List<String> removed) {
        history.add(event);
        waiting.removeIf(watcher -> event.index() >= watcher.since()
                && watcher.interest().concerns(event, removed) && !watcher.next(event));
    }

    /// Number of waiting clients.
    int size() {
        return waiting.size();
    }
}
