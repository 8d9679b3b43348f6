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
/// @param subject the id of the member that the event is about
/// @param name the name of that member, if the witness knew it
/// @param before the id of the leader before an election; `0` if the witness knew none
/// @param ms how long the reported condition has lasted
/// @param entries the range of log indexes that contains the change
record Sighting(String id, Instant time, String witness, String kindName, String subject,
        String name, String detail, EventCause cause, String before, long term, long ms,
        IndexRange entries) {

    /// Records this close in time may describe the same event: members notice a silent peer up to
    /// one stream timeout apart.
    private static final Duration NEAR = Duration.ofSeconds(10);

    /// A range of log indexes, with both ends included.
    record IndexRange(long first, long last) {

        boolean overlaps(IndexRange other) {
            return last > 0 && first <= other.last && other.first <= last;
        }
    }

    /// Converts a member's event record; empty if the record is damaged.
    ///
    /// @param ahead how far the clock of the witness is ahead
    static Optional<Sighting> of(EventRecord event, String witness, Duration ahead) {
        String id = String.join(" ", witness, event.kind(), event.subject(), event.originalTime(),
                text(event.detail()));
        return event.instant().map(time -> new Sighting(id, time.minus(ahead), witness,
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
    Sighting corrected(EventKind kind, Instant at, EventCause why) {
        return new Sighting(id, at, witness, kind.text(), subject, name, detail, why, before, term,
                ms, entries);
    }

    /// Whether another record of this kind is about the same event. Times are compared only if
    /// neither a term nor a log index identifies the event.
    boolean matches(Sighting other) {
        boolean same = subject.equals(other.subject);
        return switch (kind()) {
            case ELECTION -> same && term == other.term;
            case MEMBER_ADDED, MEMBER_REMOVED, MEMBER_PROMOTED -> same;
            case CONTACT_LOST, NEVER_REACHED, CONTACT_BACK -> same && isNear(other);
            case NO_LEADER, HAS_LEADER -> isNear(other);
            default -> same && detail.equals(other.detail) && entries.overlaps(other.entries);
        };
    }

    boolean isNear(Sighting other) {
        return Duration.between(time, other.time).abs().compareTo(NEAR) <= 0;
    }
}
