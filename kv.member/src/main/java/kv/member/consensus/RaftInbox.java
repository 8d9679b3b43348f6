package kv.member.consensus;

import java.util.function.Consumer;
import kv.member.loop.Mailbox;
import kv.member.loop.Wakeup;

/// The events for the raft loop, in order. Confined to kvd-raft, except [#put].
///
/// At a light load, waking a thread costs more than the work that it then does. So the events
/// `Persisted` and `Applied` wake the loop only while something waits for them. Otherwise they stay
/// queued until the next message, proposal or tick.
final class RaftInbox {

    private static final int MAX_EVENTS_PER_DRAIN = 1024;

    private final Mailbox<RaftEvent> events;
    private volatile boolean awaitsDisk = true;
    private volatile boolean awaitsApply = true;

    RaftInbox(Wakeup wakeup) {
        this.events = new Mailbox<>(wakeup);
    }

    /// Adds an event. Any thread.
    void put(RaftEvent event) {
        events.leave(event);
        boolean wakes = event instanceof RaftEvent.Persisted ? awaitsDisk
                : !(event instanceof RaftEvent.Applied) || awaitsApply;
        if (wakes) {
            events.wake();
        }
    }

    /// Passes a bounded number of events to `action`, and returns that number.
    int drain(Consumer<RaftEvent> action) {
        return events.drain(MAX_EVENTS_PER_DRAIN, action);
    }

    /// Sets whether the events `Persisted` (disk) and `Applied` (apply) wake the loop from now on.
    ///
    /// @return whether events are queued, which may have arrived without waking the loop
    boolean setWakeConditions(boolean disk, boolean apply) {
        awaitsDisk = disk;
        awaitsApply = apply;
        return !events.isEmpty();
    }
}
