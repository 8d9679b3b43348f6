package kv.client.events;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import kv.api.events.EventCause;
import kv.api.events.EventKind;
import kv.api.report.EventRecord;

/// One member's record of an event. Fields that do not apply to its kind are empty or 0.
///
/// @param id identifies the record, and is the same each time the member is asked
/// @param witness the name of the member that has recorded the event
/// @param kindName the kind of event as it was recorded, perhaps by a later release
/// @param subjectId the id of the member that the event is about
/// @param subjectName the name of that member, if the witness knew it
/// @param previousLeader the id of the leader before an election; `0` if the witness knew none
/// @param durationMs how long the reported condition has lasted
/// @param entries the range of log indexes that contains the change
record EventSighting(String id, Instant time, String witness, String kindName, String subjectId,
        String subjectName, String detail, EventCause cause, String previousLeader, long term,
        long durationMs, IndexRange entries) {

    /// Records this close in time may describe the same event: members notice a silent peer up to
    /// one stream timeout apart.
    private static final Duration SAME_EVENT_WINDOW = Duration.ofSeconds(10);

    /// A range of log indexes, with both ends included.
    record IndexRange(long first, long last) {

        boolean overlaps(IndexRange other) {
            return last > 0 && first <= other.last && other.first <= last;
        }
    }

    /// Converts a member's event record; empty if the record is damaged.
    ///
    /// @param ahead how far the clock of the witness is ahead
    static Optional<EventSighting> of(EventRecord event, String witness, Duration ahead) {
        String id = String.join(" ", witness, event.kind(), event.subject(), event.originalTime(),
                text(event.detail()));
        return event.instant().map(time -> new EventSighting(id, time.minus(ahead), witness,
                event.kind(), event.subject(), text(event.name()), text(event.detail()),
                EventCause.of(event.cause()), text(event.before()), number(event.term()),
                number(event.ms()), new IndexRange(number(event.first()), number(event.last()))));
    }

    private static String text(String field) {
        return Objects.requireNonNullElse(field, "");
    }

    private static long number(Long field) {
        return Objects.requireNonNullElse(field, 0L);
    }

    EventKind kind() {
        return EventKind.of(kindName);
    }

    /// The same record with another kind, time or cause.
    EventSighting corrected(EventKind kind, Instant at, EventCause why) {
        return new EventSighting(id, at, witness, kind.text(), subjectId, subjectName, detail, why,
                previousLeader, term, durationMs, entries);
    }

    /// Whether another record of this kind is about the same event. Times are compared only if
    /// neither a term nor a log index identifies the event.
    boolean matches(EventSighting other) {
        boolean same = subjectId.equals(other.subjectId);
        return switch (kind()) {
            case ELECTION -> same && term == other.term;
            case MEMBER_ADDED, MEMBER_REMOVED, MEMBER_PROMOTED -> same;
            case CONTACT_LOST, NEVER_REACHED, CONTACT_BACK -> same && isNear(other);
            case NO_LEADER, HAS_LEADER -> isNear(other);
            default -> same && detail.equals(other.detail) && entries.overlaps(other.entries);
        };
    }

    boolean isNear(EventSighting other) {
        return Duration.between(time, other.time).abs().compareTo(SAME_EVENT_WINDOW) <= 0;
    }
}
