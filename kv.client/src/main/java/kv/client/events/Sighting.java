package kv.client.events;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import kv.api.events.EventCause;
import kv.api.events.EventKind;

/// One member's record of an event. Fields that its kind lacks are empty or 0.
///
/// @param id the same in each of that member's answers
/// @param witness the name of the member that has recorded it
/// @param kindName as it was recorded, perhaps by a later release
/// @param subject the id of the member that it is about
/// @param name the name of that member, if the witness knew it
/// @param before the id of the leader before an election; `0` if the witness knew none
/// @param ms how long something has lasted
/// @param entries the part of the log that has the change
record Sighting(String id, Instant time, String witness, String kindName, String subject,
        String name, String detail, EventCause cause, String before, long term, long ms,
        IndexRange entries) {

    /// Members notice a silent member up to a timeout of their streams apart.
    private static final Duration NEAR = Duration.ofSeconds(10);

    /// Both indexes are included.
    record IndexRange(long first, long last) {

        boolean overlaps(IndexRange other) {
            return last > 0 && first <= other.last && other.first <= last;
        }
    }

    /// Empty for a damaged record.
    ///
    /// @param ahead how far the clock of the witness is ahead
    static Optional<Sighting> of(JsonElement record, String witness, Duration ahead) {
        try {
            JsonObject json = record.getAsJsonObject();
            String id = String.join(" ", witness, text(json, "kind"), text(json, "subject"),
                    text(json, json.has("recorded") ? "recorded" : "time"), text(json, "detail"));
            return Optional.of(new Sighting(id, Instant.parse(text(json, "time")).minus(ahead),
                    witness, text(json, "kind"), text(json, "subject"), text(json, "name"),
                    text(json, "detail"), EventCause.of(text(json, "cause")), text(json, "before"),
                    number(json, "term"), number(json, "ms"),
                    new IndexRange(number(json, "first"), number(json, "last"))));
        } catch (DateTimeException | IllegalStateException | NumberFormatException _) {
            return Optional.empty();
        }
    }

    private static String text(JsonObject json, String field) {
        return json.get(field) instanceof JsonPrimitive value ? value.getAsString() : "";
    }

    private static long number(JsonObject json, String field) {
        return json.get(field) instanceof JsonPrimitive value ? value.getAsLong() : 0;
    }

    EventKind kind() {
        return EventKind.of(kindName);
    }

    /// The same record with another kind, time or cause.
    Sighting corrected(EventKind kind, Instant at, EventCause why) {
        return new Sighting(id, at, witness, kind.text(), subject, name, detail, why, before, term,
                ms, entries);
    }

    /// Whether another record of this kind is about the same event. Clocks decide only where
    /// neither a term nor the log can.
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
