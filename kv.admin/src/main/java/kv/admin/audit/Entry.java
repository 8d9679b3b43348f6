package kv.admin.audit;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import kv.admin.guard.AuditLog;

/// A record of the log that the page shows. Immutable.
///
/// @param kind `slow`, `change` or `warning`
/// @param time when it was logged
/// @param text the message
/// @param took the duration of a slow request, as the log has it, such as `312.5ms`
/// @param details the other fields of the record
record Entry(String kind, String time, String text, Optional<String> took,
        Map<String, String> details) {

    private static final Set<String> SLOW = Set.of("apply request took too long", "request stats");
    private static final Set<String> DURATIONS = Set.of("took", "time spent");
    private static final Set<String> HEADING = Set.of("level", "ts", "caller", "msg");

    /// Reads a line of the log; empty if the page does not show it.
    static Optional<Entry> of(String line) {
        try {
            JsonObject json = JsonParser.parseString(line).getAsJsonObject();
            return kind(json).map(kind -> read(kind, json));
        } catch (RuntimeException e) { // Gson has many kinds
            return Optional.empty();
        }
    }

    private static Optional<String> kind(JsonObject json) {
        String text = json.get("msg").getAsString();
        if (SLOW.contains(text)) {
            return Optional.of("slow");
        }
        if (text.startsWith(AuditLog.MARK)) {
            return Optional.of("change");
        }
        return json.get("level").getAsString().equals("info")
                ? Optional.empty() : Optional.of("warning");
    }

    private static Entry read(String kind, JsonObject json) {
        Map<String, String> details = new LinkedHashMap<>();
        Optional<String> took = Optional.empty();
        for (Map.Entry<String, JsonElement> field : json.entrySet()) {
            String value = field.getValue().isJsonPrimitive()
                    ? field.getValue().getAsString() : field.getValue().toString();
            if (DURATIONS.contains(field.getKey())) {
                took = Optional.of(value);
            } else if (!HEADING.contains(field.getKey()) && !value.isEmpty()) {
                details.put(field.getKey(), value);
            }
        }
        String text = json.get("msg").getAsString();
        return new Entry(kind, json.get("ts").getAsString(),
                kind.equals("change") ? text.substring(AuditLog.MARK.length()) : text,
                took, details);
    }
}
