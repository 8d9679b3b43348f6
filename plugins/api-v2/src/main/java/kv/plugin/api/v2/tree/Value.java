package kv.plugin.api.v2.tree;

import com.google.gson.JsonParser;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import kv.api.json.JsonOutput;

/// The value of a file. It is kept as a JSON string, because it is written many times: to the
/// stored keys, and to each response and event. Immutable.
public final class Value {

    /// The empty text.
    public static final Value EMPTY = of("");

    private final byte[] json;

    private Value(byte[] json) {
        this.json = json;
    }

    /// Encodes a text, with the same escapes as Go.
    public static Value of(String text) {
        return new Value(
                JsonOutput.htmlSafe(text.length() + text.length() / 4 + 2).value(text).take());
    }

    /// Whether the text is empty.
    public boolean isEmpty() {
        return equals(EMPTY);
    }

    /// The length as JSON.
    public int sizeBytes() {
        return json.length;
    }

    /// Writes the value as a string.
    public void writeTo(JsonOutput output) {
        output.literal(json);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Value value && Arrays.equals(json, value.json);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(json);
    }

    /// Decodes the text.
    @Override
    public String toString() {
        return JsonParser.parseString(new String(json, StandardCharsets.UTF_8)).getAsString();
    }
}
