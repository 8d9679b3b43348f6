package kv.api.report;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import kv.api.events.EventCause;
import kv.api.events.EventKind;

/// One member's record of an event, in its event file and in `/kvd/events`. Fields that do not
/// apply to the event's kind are null.
///
/// @param kind the text of an [EventKind], perhaps one of a later release
/// @param subject the id of the member that the event is about, in hexadecimal
/// @param name the name of that member, if it was known
/// @param cause the text of an [EventCause]
/// @param before the id of the leader before an election; `0` if none was known
/// @param ms the duration of what has ended, or the step by which the clock was set
/// @param first the first index of the range of log entries that contains the change
/// @param last the last index of that range
/// @param recorded the original time, if the event was moved after the clock was set
public record EventRecord(String time, String kind, String subject, String name, String detail,
        String cause, String before, Long term, Long ms, Long first, Long last, String recorded) {

    /// Creates an event that has only a kind and a subject, and no time yet.
    public static EventRecord of(EventKind kind, long subject) {
        return new EventRecord(null, kind.text(), Long.toHexString(subject), null, null,
                null, null, null, null, null, null, null);
    }

    /// Returns a copy with the event's time and the name of the member that it is about.
    public EventRecord withTimeAndName(Instant at, String subjectName) {
        return new EventRecord(at.toString(), kind, subject, subjectName, detail,
                cause, before, term, ms, first, last, recorded);
    }

    /// Returns a copy with a detail text, which clients include in the event's description.
    public EventRecord withDetail(String text) {
        return new EventRecord(time, kind, subject, name, text,
                cause, before, term, ms, first, last, recorded);
    }

    /// Returns a copy with the event's cause.
    public EventRecord withCause(EventCause why) {
        return new EventRecord(time, kind, subject, name, detail,
                why.text(), before, term, ms, first, last, recorded);
    }

    /// Returns a copy with the term of an election and the id of the previous leader.
    public EventRecord withElection(long newTerm, long previousLeader) {
        return new EventRecord(time, kind, subject, name, detail,
                cause, Long.toHexString(previousLeader), newTerm, ms, first, last, recorded);
    }

    /// Returns a copy with a duration in milliseconds.
    public EventRecord withMs(long durationMs) {
        return new EventRecord(time, kind, subject, name, detail,
                cause, before, term, durationMs, first, last, recorded);
    }

    /// Returns a copy with the range of log entries that contains the event's change.
    public EventRecord withEntries(long firstIndex, long lastIndex) {
        return new EventRecord(time, kind, subject, name, detail,
                cause, before, term, ms, firstIndex, lastIndex, recorded);
    }

    /// Returns a copy with a corrected time. Readers recognise it as the same event by its
    /// [#originalTime()].
    public EventRecord movedTo(Instant at) {
        return new EventRecord(at.toString(), kind, subject, name, detail,
                cause, before, term, ms, first, last, originalTime());
    }

    /// The time with which the event was first recorded.
    public String originalTime() {
        return recorded == null ? time : recorded;
    }

    /// The event's time; empty if it is missing or cannot be parsed.
    public Optional<Instant> instant() {
        try {
            return Optional.ofNullable(time).map(Instant::parse);
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
