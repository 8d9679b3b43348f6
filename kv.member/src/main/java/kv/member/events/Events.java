package kv.member.events;

import kv.api.report.EventRecord;

/// Takes the events that were found.
@FunctionalInterface
interface Events {

    /// @param atNs when it has happened, on the member's monotonic clock
    void add(long atNs, EventRecord event);
}
