package kv.client.events;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// One member's record of an event. Fields that its kind lacks are empty or 0.
///
/// @param witness the name of the member that has recorded it
/// @param subject the id of the member that it is about
/// @param name the name of that member, if the witness knew it
/// @param before the id of the leader before an election
/// @param ms how long something has lasted
/// @param first with `last`, the indexes between which the log has the change
record Sighting(Instant time, String witness, String kind, String subject, String name,
        String detail, String cause, String before, long term, long ms, long first, long last) {

    /// Members notice a silent member up to a timeout of their streams apart.
    private static final Duration NEAR = Duration.ofSeconds(10);

    /// Empty for a damaged record.
    ///
    /// @param ahead how far the clock of the witness is ahead
    static Optional<Sighting> of(JsonElement record, String witness, Duration ahead) {
        try {
            JsonObject json = record.getAsJsonObject();
            return Optional.of(new Sighting(Instant.parse(text(json, "time")).minus(ahead), witness,
                    text(json, "kind"), text(json, "subject"), text(json, "name"),
                    text(json, "detail"), text(json, "cause"), text(json, "before"),
                    number(json, "term"), number(json, "ms"), number(json, "first"),
                    number(json, "last")));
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

    /// Whether another record of this kind is about the same event. Clocks decide only where
    /// neither a term nor the log can.
    boolean matches(Sighting other) {
        boolean same = subject.equals(other.subject);
        return switch (kind) {
            case "election" -> same && term == other.term;
            case "added", "removed", "promoted" -> same;
            case "lost", "unreached", "back" -> same && isNear(other);
            case "no-leader", "has-leader" -> isNear(other);
            default -> same && last > 0 && detail.equals(other.detail)
                    && first <= other.last && other.first <= last;
        };
    }

    boolean isNear(Sighting other) {
        return Duration.between(time, other.time).abs().compareTo(NEAR) <= 0;
    }
}
