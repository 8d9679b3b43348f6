package kv.client.copy;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/// Collects the fields of a file that an import does not apply. The memory does not grow with the
/// file. Used by one thread.
final class IgnoredFields {

    private static final int MAX_NAMES = 10;
    private static final int MAX_NAME_CHARS = 40;
    private static final Set<String> EMPTY_VALUES = Set.of("", "0", "false");

    /// The line of the first record with each field, by the field's quoted name.
    private final Map<String, String> lines = new LinkedHashMap<>();
    private boolean hasMore;

    /// Notes the fields of an object that are not among the `known` ones, unless they are empty.
    void add(JsonObject object, Set<String> known, Supplier<String> lineSuffix) {
        for (Map.Entry<String, JsonElement> field : object.entrySet()) {
            if (known.contains(field.getKey()) || isEmpty(field.getValue())) {
                continue;
            }
            String name = quoted(field.getKey());
            if (lines.size() < MAX_NAMES) {
                lines.computeIfAbsent(name, absent -> lineSuffix.get());
            }
            hasMore |= !lines.containsKey(name);
        }
    }

    /// Whether a value says no more than a missing field, as Consul's `"flags":0` does.
    static boolean isEmpty(JsonElement value) {
        return value.isJsonNull()
                || value.isJsonPrimitive() && EMPTY_VALUES.contains(value.getAsString());
    }

    /// Quotes the name of a field for a message.
    static String quoted(String name) {
        return CompactJson.text(new JsonPrimitive(name.length() > MAX_NAME_CHARS
                ? name.substring(0, MAX_NAME_CHARS) + "..." : name));
    }

    /// Returns a sentence for each field.
    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        lines.forEach((name, line) -> warnings.add("The field " + name + line + " is ignored."));
        if (hasMore) {
            warnings.add("Further fields are ignored too.");
        }
        return warnings;
    }
}
