package kv.admin.events;

import java.time.InstantSource;
import java.util.List;
import kv.admin.frame.Area;
import kv.admin.frame.Call;
import kv.admin.frame.Visit;
import kv.client.events.EventTimeline;
import kv.client.local.MissingAnswer;

/// The console's page `/events` and its API call. Stateless.
public final class EventsArea {

    /// @param events the cluster's events, the newest first
    /// @param clocks a sentence for each member whose times were corrected
    /// @param unknown the members whose records are missing, each with the reason
    record Events(List<ClusterEvent> events, List<String> clocks, List<String> unknown) {
    }

    /// @param trouble whether the event is a fault
    /// @param seenBy the members that have recorded the event
    record ClusterEvent(
            String time, String kind, boolean trouble, String sentence, List<String> seenBy) {
    }

    /// Returns the page's definition with its API call.
    public Area area() {
        return Area.of("events", "Events", Call.read("events", "Lists elections, lost members,"
                + " starts, alarms and other events of all members. Needs the role root.")
                .returns(Events.class, EventsArea::events));
    }

    private static Events events(Visit visit) {
        EventTimeline timeline = EventTimeline.read(visit.members(), InstantSource.system());
        return new Events(timeline.events().reversed().stream().map(event -> new ClusterEvent(
                        event.time().toString(), event.kind(), event.fault(), event.sentence(),
                        event.witnesses())).toList(),
                timeline.clockNotes(),
                timeline.missingAnswers().stream().map(MissingAnswer::toString).toList());
    }
}
