package kv.store.schema;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonPrimitive;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;

/// A JSON object that is the value of a row. Fields are written in the order of the calls and
/// escaped as by Go; they are read by name, in any order.
final class Json {

    private static final Gson GSON = new Gson();

    private final JsonObject object;

    private Json(JsonObject object) {
        this.object = object;
    }

    static Json object() {
        return new Json(new JsonObject());
    }

    /// Parses a row's value.
    ///
    /// @throws com.google.gson.JsonParseException if the bytes are not a JSON object
    static Json parse(byte[] row) {
        String text = new String(row, StandardCharsets.UTF_8);
        JsonObject object = GSON.fromJson(text, JsonObject.class);
        if (object == null) {
            throw new JsonParseException("an empty row");
        }
        return new Json(object);
    }

    Json unsigned(String name, long number) {
        object.add(name, unsigned(number));
        return this;
    }

    Json unsigned(String name, List<Long> numbers) {
        object.add(name, array(numbers.stream().map(Json::unsigned).toList()));
        return this;
    }

    Json text(String name, String text) {
        object.addProperty(name, text);
        return this;
    }

    Json texts(String name, List<String> texts) {
        object.add(name, array(texts.stream().map(JsonPrimitive::new).toList()));
        return this;
    }

    Json none(String name) {
        object.add(name, JsonNull.INSTANCE);
        return this;
    }

    Json flag(String name, boolean flag) {
        object.addProperty(name, flag);
        return this;
    }

    long unsigned(String name) {
        return field(name, Json::asUnsigned, 0L);
    }

    List<Long> unsignedList(String name) {
        return list(name, Json::asUnsigned);
    }

    String text(String name) {
        return field(name, JsonElement::getAsString, "");
    }

    List<String> texts(String name) {
        return list(name, JsonElement::getAsString);
    }

    boolean flag(String name) {
        return field(name, JsonElement::getAsBoolean, false);
    }

    /// Encodes the object. `<`, `>` and `&` are escaped as by Go; they can only occur inside
    /// strings.
    byte[] encode() {
        return object.toString().replace("<", "\\u003c").replace(">", "\\u003e")
                .replace("&", "\\u0026").getBytes(StandardCharsets.UTF_8);
    }

    /// @throws JsonParseException if the field has another type
    private <T> T field(String name, Function<JsonElement, T> convert, T missing) {
        JsonElement value = object.get(name);
        try {
            return value == null || value.isJsonNull() ? missing : convert.apply(value);
        } catch (RuntimeException e) { // Gson has many kinds
            throw new JsonParseException("field " + name + " has the wrong type", e);
        }
    }

    private <T> List<T> list(String name, Function<JsonElement, T> convert) {
        return field(name, array -> array.getAsJsonArray().asList().stream().map(convert).toList(),
                List.of());
    }

    private static long asUnsigned(JsonElement number) {
        return Long.parseUnsignedLong(number.getAsString());
    }

    private static JsonPrimitive unsigned(long number) {
        return new JsonPrimitive(new BigInteger(Long.toUnsignedString(number)));
    }

    private static JsonArray array(List<JsonPrimitive> elements) {
        JsonArray array = new JsonArray();
        elements.forEach(array::add);
        return array;
    }
}
