package kv.member.events;

import kv.api.events.EventKind;

/// Takes the events that were found.
@FunctionalInterface
interface Events {

    /// @param atNs when it has happened, on the member's monotonic clock
    /// @param subject the id of the member that it is about
    /// @param fields alternating names and values
    void add(long atNs, EventKind kind, long subject, Object... fields);
}
