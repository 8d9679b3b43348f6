package kv.member.events;

import kv.api.report.EventRecord;

/// Receives the events that the pollers detect.
@FunctionalInterface
interface EventSink {

    /// Records an event.
    ///
    /// @param atNs when the event has happened, on the member's monotonic clock
    void add(long atNs, EventRecord event);
}
