package kv.shell.render;

import com.google.gson.JsonNull;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import kv.api.json.JsonOutput;

/// Writes maps, lists, texts, numbers, booleans and null as JSON without blanks.
public final class JsonText {

    static final int BEGIN_BYTES = 512;

    private JsonText() {
    }

    /// Returns the text of a small value.
    public static String of(Object value) {
        return new String(add(JsonOutput.of(BEGIN_BYTES), value).take(), StandardCharsets.UTF_8);
    }

    /// Hands over the text in [pieces][JsonOutput#inPieces].
    static void write(Object value, Consumer<byte[]> pieces) {
        pieces.accept(add(JsonOutput.inPieces(BEGIN_BYTES, pieces), value).take());
    }

    /// Adds a value to other JSON.
    static JsonOutput add(JsonOutput json, Object value) {
        // A switch over types is several times slower without the optimizing compiler.
        if (value instanceof String text) {
            return json.value(text);
        } else if (value instanceof Long number) {
            return json.value(number);
        } else if (value instanceof Map<?, ?> object) {
            json.beginObject();
            object.forEach((name, field) -> add(json.name(name.toString()), field));
            return json.endObject();
        } else if (value instanceof List<?> list) {
            json.beginArray();
            list.forEach(element -> add(json, element));
            return json.endArray();
        } else if (value == null || value instanceof JsonNull || value instanceof Number
                || value instanceof Boolean) {
            return json.literal(String.valueOf(value));
        }
        return json.value(value.toString());
    }
}
