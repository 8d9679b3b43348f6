package kv.admin.frame;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.gson.stream.JsonToken;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.Base64;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import kv.admin.frame.Parameter.Type;

/// The parameters of one request, checked against those that its call declares. Immutable.
public final class Values {

    private static final String BASE64 = "64";
    private static final Set<Type> LOGGED =
            EnumSet.of(Type.STRING, Type.INTEGER, Type.AMOUNT, Type.BOOLEAN, Type.KEY, Type.ARRAY);
    private static final int MAX_LOGGED = 2_000;

    private final List<Parameter> declared;
    private final JsonObject values;

    private Values(List<Parameter> declared, JsonObject values) {
        this.declared = declared;
        this.values = values;
        values.keySet().forEach(this::checkKnown);
        declared.forEach(this::check);
    }

    /// Reads the parameters of a query.
    ///
    /// @throws Refusal if a parameter is unknown, missing or has the wrong type
    public static Values ofQuery(List<Parameter> declared, Map<String, List<String>> query) {
        var values = new JsonObject();
        query.forEach((name, texts) -> {
            if (texts.isEmpty()) {
                throw Refusal.invalid("The parameter " + name + " has a wrong % escape.");
            }
            values.add(name, parse(declared, name, texts.getFirst()));
        });
        return new Values(declared, values);
    }

    /// Reads the parameters of a JSON object.
    ///
    /// @throws Refusal if the text is no JSON object, or a parameter is unknown, missing or has the
    ///     wrong type
    public static Values ofBody(List<Parameter> declared, String body) {
        try {
            var reader = new BoundedJsonReader(body.isBlank() ? "{}" : body);
            JsonElement json = JsonParser.parseReader(reader);
            if (reader.peek() == JsonToken.END_DOCUMENT && json.isJsonObject()) {
                return new Values(declared, json.getAsJsonObject());
            }
        } catch (JsonParseException | IOException e) {
            throw Refusal.invalid("The request is not valid JSON.");
        }
        throw Refusal.invalid("The request must be a JSON object.");
    }

    private static JsonElement parse(List<Parameter> declared, String name, String text) {
        Type type = declared.stream().filter(parameter -> parameter.name().equals(name))
                .map(Parameter::type).findFirst().orElse(Type.STRING);
        return switch (type) {
            case INTEGER -> TypedNumbers.findWhole(text).isPresent()
                    ? new JsonPrimitive(TypedNumbers.whole(text)) : new JsonPrimitive(text);
            case BOOLEAN -> text.matches("true|false")
                    ? new JsonPrimitive(Boolean.parseBoolean(text)) : new JsonPrimitive(text);
            default -> new JsonPrimitive(text);
        };
    }

    private void checkKnown(String name) {
        boolean known = declared.stream().anyMatch(parameter -> parameter.name().equals(name)
                || parameter.type().isBytes() && name.equals(parameter.name() + BASE64));
        if (!known) {
            throw Refusal.invalid("There is no parameter " + name + " here.");
        }
    }

    private void check(Parameter parameter) {
        String name = parameter.name();
        boolean base64 = parameter.type().isBytes() && values.has(name + BASE64);
        if (base64 && values.has(name)) {
            throw Refusal.invalid("Send either " + name + " or " + name + BASE64 + ", not both.");
        }
        if (!values.has(name) && !base64) {
            if (parameter.required()) {
                throw Refusal.invalid("The parameter " + name + " is missing.");
            }
        } else if (!fits(parameter.type(), values.get(base64 ? name + BASE64 : name))) {
            throw Refusal.invalid("The parameter " + name + " must be "
                    + switch (parameter.type()) {
                        case ARRAY -> "a list.";
                        case OBJECT -> "an object.";
                        case BOOLEAN -> "true or false.";
                        case INTEGER, AMOUNT -> "a whole number.";
                        default -> "text.";
                    });
        }
    }

    private static boolean fits(Type type, JsonElement value) {
        return switch (type) {
            case ARRAY -> value.isJsonArray();
            case OBJECT -> value.isJsonObject();
            case BOOLEAN -> value instanceof JsonPrimitive one && one.isBoolean();
            case INTEGER -> value instanceof JsonPrimitive one
                    && TypedNumbers.findWhole(one.getAsString()).isPresent();
            case AMOUNT -> value instanceof JsonPrimitive one && !one.isBoolean();
            case STRING, SECRET, KEY, VALUE -> value instanceof JsonPrimitive one && one.isString();
        };
    }

    /// Returns a text; empty if it is missing.
    public String text(String name) {
        return find(name).map(JsonElement::getAsString).orElse("");
    }

    /// Returns a number; `otherwise` if it is missing.
    public long number(String name, long otherwise) {
        return find(name).map(JsonElement::getAsString).map(TypedNumbers::whole).orElse(otherwise);
    }

    /// Returns whether a parameter is `true`.
    public boolean flag(String name) {
        return find(name).map(JsonElement::getAsBoolean).orElse(false);
    }

    /// Returns a list; empty if it is missing.
    public List<JsonElement> list(String name) {
        return find(name).map(list -> list.getAsJsonArray().asList()).orElse(List.of());
    }

    /// Returns an object; empty if it is missing.
    public JsonObject object(String name) {
        return find(name).map(JsonElement::getAsJsonObject).orElseGet(JsonObject::new);
    }

    /// Returns a key or a value; empty if it is missing.
    public ByteString bytes(String name) {
        Optional<JsonElement> base64 = find(name + BASE64);
        if (base64.isEmpty()) {
            return ByteString.copyFromUtf8(text(name));
        }
        try {
            return ByteString.copyFrom(Base64.getDecoder().decode(base64.get().getAsString()));
        } catch (IllegalArgumentException e) {
            throw Refusal.invalid("The parameter " + name + BASE64 + " is not valid base64.");
        }
    }

    /// Whether the request contains a parameter.
    public boolean has(String name) {
        return values.has(name) || values.has(name + BASE64);
    }

    /// Describes the parameters for the log, without values and secrets.
    public String summary() {
        return declared.stream()
                .filter(parameter -> LOGGED.contains(parameter.type()) && has(parameter.name()))
                .map(parameter -> shown(parameter.name()))
                .collect(Collectors.joining(" "));
    }

    private String shown(String name) {
        String sent = values.has(name) ? name : name + BASE64;
        String text = withoutValues(values.get(sent)).toString();
        return sent + "="
                + (text.length() <= MAX_LOGGED ? text : text.substring(0, MAX_LOGGED) + "…");
    }

    /// The items of a list, such as the operations of a transaction, may contain values.
    private static JsonElement withoutValues(JsonElement parameter) {
        JsonElement copy = parameter.deepCopy();
        if (copy instanceof JsonArray items) {
            items.asList().stream().filter(JsonElement::isJsonObject).forEach(item ->
                    item.getAsJsonObject().keySet().removeIf(name -> name.startsWith("value")));
        }
        return copy;
    }

    /// The parameters as one text, which is the same for the same parameters.
    @Override
    public String toString() {
        return values.toString();
    }

    private Optional<JsonElement> find(String name) {
        return Optional.ofNullable(values.get(name));
    }
}
