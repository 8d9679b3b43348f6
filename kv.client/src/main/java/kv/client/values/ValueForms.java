package kv.client.values;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.StringReader;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import kv.client.syntax.YamlCheck;

/// The forms in which a value can be shown. Stateless.
public final class ValueForms {

    private static final int BYTES_PER_LINE = 16;
    private static final int MAX_HEX_BYTES = 16 << 10;
    private static final int MAX_PARSED_BYTES = 1 << 20;
    private static final int MAX_PARSED_ELEMENTS = 50_000;

    private static final int MAX_DIGITS = 1_000;
    /// A line that begins with a name and a colon, or with a dash.
    private static final Pattern FIELD_OR_ITEM =
            Pattern.compile("^[ \\t]*(?:- |[^\\s#][^:\\v]*+:)", Pattern.MULTILINE);

    private static final Gson GSON = new GsonBuilder().setPrettyPrinting().serializeNulls()
            .disableHtmlEscaping().create();

    private ValueForms() {
    }

    /// Returns the forms of a value by their names, the most readable one first: `Kubernetes`,
    /// `With managedFields`, `JSON`, `YAML`, `Text` and `Hex`. Each value has at least the last.
    public static Map<String, String> of(ByteString value) {
        var forms = new LinkedHashMap<String, String>();
        if (value.size() <= MAX_PARSED_BYTES) {
            KubernetesView.of(value).ifPresent(object -> {
                forms.put("Kubernetes", object.yaml(false));
                if (object.hasManagedFields()) {
                    forms.put("With managedFields", object.yaml(true));
                }
            });
        }
        if (value.size() <= MAX_PARSED_BYTES
                && PartCount.ofJsonElements(value) <= MAX_PARSED_ELEMENTS) {
            parsed(value).ifPresent(object -> {
                forms.put("JSON", GSON.toJson(object));
                forms.put("YAML", YamlText.of(plain(object)));
            });
        }
        if (isPrintable(value)) {
            String text = value.toStringUtf8();
            if (forms.isEmpty() && isYaml(text)) {
                forms.put("YAML", text);
            }
            forms.put("Text", text);
        }
        forms.put("Hex", hex(value));
        return forms;
    }

    /// Returns one line such as `Pod default/web-1` for an object that Kubernetes has stored; empty
    /// for other values.
    public static Optional<String> kubernetesTitle(ByteString value) {
        return KubernetesObject.title(value);
    }

    /// Whether bytes are text without control characters, apart from line ends and tabs.
    static boolean isPrintable(ByteString value) {
        return value.isValidUtf8() && value.toStringUtf8().codePoints()
                .allMatch(point -> !Character.isISOControl(point) || "\n\r\t".indexOf(point) >= 0);
    }

    /// Parses a JSON object or list; empty for other values.
    static Optional<JsonElement> parsed(ByteString value) {
        if (value.isEmpty() || " \n\r\t{[".indexOf(value.byteAt(0)) < 0 || !value.isValidUtf8()) {
            return Optional.empty();
        }
        var reader = new JsonReader(new StringReader(value.toStringUtf8()));
        reader.setStrictness(Strictness.STRICT);
        try {
            JsonElement element = JsonParser.parseReader(reader);
            return reader.peek() == JsonToken.END_DOCUMENT && !element.isJsonPrimitive()
                    ? Optional.of(element) : Optional.empty();
        } catch (JsonParseException | IOException e) {
            return Optional.empty();
        }
    }

    /// Converts JSON to maps, lists, texts and numbers.
    static Object plain(JsonElement element) {
        if (element.isJsonObject()) {
            var object = new LinkedHashMap<String, Object>();
            element.getAsJsonObject().asMap().forEach(
                    (name, value) -> object.put(name, plain(value)));
            return object;
        }
        if (element.isJsonArray()) {
            return element.getAsJsonArray().asList().stream().map(ValueForms::plain).toList();
        }
        if (element.isJsonNull()) {
            return Optional.empty();
        }
        var primitive = element.getAsJsonPrimitive();
        return primitive.isNumber() ? number(primitive.getAsString())
                : primitive.isBoolean() ? primitive.getAsBoolean() : primitive.getAsString();
    }

    /// Keeps all digits. A number with an absurd exponent stays text.
    private static Object number(String text) {
        if (text.length() > MAX_DIGITS || text.matches(".*[eE][+-]?[0-9]{4,}")) {
            return text;
        }
        return text.matches("-?[0-9]+") ? new BigInteger(text) : new BigDecimal(text);
    }

    /// Whether a text is a YAML document with fields or a list. Any line is a valid YAML text too.
    private static boolean isYaml(String text) {
        return text.length() <= MAX_PARSED_BYTES && FIELD_OR_ITEM.matcher(text).find()
                && YamlCheck.isStructured(text);
    }

    /// Writes the first bytes in hexadecimal, with their characters beside them.
    private static String hex(ByteString value) {
        var lines = new StringBuilder();
        int end = Math.min(value.size(), MAX_HEX_BYTES);
        for (int start = 0; start < end; start += BYTES_PER_LINE) {
            byte[] line = value.substring(start, Math.min(end, start + BYTES_PER_LINE))
                    .toByteArray();
            lines.append("%08x  %-47s  ".formatted(
                    start, HexFormat.ofDelimiter(" ").formatHex(line)));
            for (byte one : line) {
                lines.append(one >= ' ' && one <= '~' ? (char) one : '.');
            }
            lines.append('\n');
        }
        if (end < value.size()) {
            lines.append("… ").append(value.size() - end).append(" more bytes\n");
        }
        return lines.toString();
    }
}
