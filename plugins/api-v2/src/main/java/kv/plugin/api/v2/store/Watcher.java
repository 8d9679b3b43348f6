package kv.plugin.api.v2.store;

import kv.plugin.api.v2.tree.Event;

/// A client that waits for events. All methods are called on `kvd-v2`.
public interface Watcher {

    /// Whether the client has disconnected.
    boolean gone();

    /// Whether the client still has the right to wait.
    default boolean allowed() {
        return true;
    }

    /// Selects the events that the client receives.
    Interest interest();

    /// The index of the first event that the client requests; 0 for the next one.
    long since();

    /// Called when the client starts to wait.
    ///
    /// @param index the index of the last change
    void begin(long index);

    /// Called for each event that the client receives.
    ///
    /// @return whether the client waits for more events
    boolean next(Event event);

    /// Ends the client's wait without an event.
    void end();
}
