package kv.client.events;

import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.client.events.EventTimeline.Event;

/// Finds the events that are new in successive readings of an [EventTimeline]. An event is held
/// back for one more reading, in which its other witnesses and its cause may arrive. Used by one
/// thread.
public final class NewEventFilter {

    private final Instant notBefore;
    /// The record ids of the events that were already returned. Includes those of members that do
    /// not answer now, because they may come back.
    private final Set<String> returnedIds = new HashSet<>();
    private Set<String> pendingIds = Set.of();

    /// @param known the events that need not be returned
    /// @param notBefore older events are left out, such as those of a member that comes back
    public NewEventFilter(List<Event> known, Instant notBefore) {
        this.notBefore = notBefore;
        known.forEach(event -> returnedIds.addAll(event.recordIds()));
    }

    /// The events of a reading that were not returned before, the oldest first.
    public List<Event> take(List<Event> all) {
        List<Event> fresh = all.stream().filter(event -> !event.time().isBefore(notBefore))
                .filter(event -> Collections.disjoint(returnedIds, event.recordIds())).toList();
        List<Event> due = fresh.stream()
                .filter(event -> !Collections.disjoint(pendingIds, event.recordIds())).toList();
        pendingIds = ids(fresh.stream());
        returnedIds.addAll(ids(Stream.concat(due.stream(), all.stream()
                .filter(event -> !Collections.disjoint(returnedIds, event.recordIds())))));
        return due;
    }

    private static Set<String> ids(Stream<Event> events) {
        return events.flatMap(event -> event.recordIds().stream()).collect(Collectors.toSet());
    }
}
