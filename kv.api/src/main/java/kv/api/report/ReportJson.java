package kv.api.report;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonDeserializer;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.util.Optional;

/// Converts the records of this package to and from JSON. Thread-safe.
public final class ReportJson {

    private static final Gson STRICT = new Gson();
    /// Reads a damaged event as null. A member of release 0.5.0 sends such events, and they must
    /// not make the rest of its report unreadable.
    private static final Gson GSON = new GsonBuilder().registerTypeAdapter(EventRecord.class,
            (JsonDeserializer<EventRecord>) (json, type, context) -> eventOrNull(json)).create();

    private ReportJson() {
    }

    /// The JSON object of a record or a map.
    public static JsonObject tree(Object report) {
        return GSON.toJsonTree(report).getAsJsonObject();
    }

    /// The JSON of a record or a map, in one line.
    public static String text(Object report) {
        return tree(report).toString();
    }

    /// Deserializes a record, and ignores JSON fields that the record does not declare.
    ///
    /// @throws JsonParseException if a field has the wrong type
    public static <T> T read(JsonElement json, Class<T> type) {
        return GSON.fromJson(json, type);
    }

    /// Reads a record from the text of a JSON object.
    ///
    /// @throws JsonParseException if the text is no JSON, or a field has the wrong type
    /// @throws IllegalStateException if it is no object
    public static <T> T read(String json, Class<T> type) {
        return read(JsonParser.parseString(json).getAsJsonObject(), type);
    }

    /// Reads a line of a file; empty if a crash or a full disk has damaged it.
    public static <T> Optional<T> readLine(String line, Class<T> type) {
        try {
            return Optional.ofNullable(read(line, type));
        } catch (RuntimeException e) { // Gson has many kinds
            return Optional.empty();
        }
    }

    private static EventRecord eventOrNull(JsonElement json) {
        try {
            EventRecord event = STRICT.fromJson(json, EventRecord.class);
            return event.kind() == null || event.subject() == null ? null : event;
        } catch (RuntimeException e) { // Gson has many kinds
            return null;
        }
    }
}
