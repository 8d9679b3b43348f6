package kv.api.report;

import java.util.List;
import java.util.Objects;

/// The events that one member has recorded: the response to `/kvd/events`.
///
/// @param now the time of the member's clock
/// @param events the newest first
public record EventsReport(String now, List<EventRecord> events) {

    /// Leaves out damaged events, which are read as null.
    public EventsReport {
        events = events.stream().filter(Objects::nonNull).toList();
    }
}
