package kv.client.diff;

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
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import kv.client.values.KubernetesView;

/// Converts values to lines that people can compare: JSON and objects of Kubernetes with a line for
/// each field, other text as it is, and other bytes as their size and hash. Stateless.
public final class ValueText {

    private static final Gson GSON = new GsonBuilder().setPrettyPrinting().serializeNulls()
            .disableHtmlEscaping().create();

    private ValueText() {
    }

    /// Compares two values.
    ///
    /// @param context number of equal lines before and after each difference
    /// @return the different parts; empty if the values are equal
    public static List<Hunk> compare(ByteString from, ByteString to, int context) {
        // The most readable form that shows a difference.
        List<Function<ByteString, Optional<List<String>>>> forms = List.of(
                value -> kubernetes(value, false), ValueText::json,
                value -> kubernetes(value, true));
        for (var form : forms) {
            Optional<List<String>> before = form.apply(from);
            Optional<List<String>> after = form.apply(to);
            if (before.isPresent() && after.isPresent() && !before.equals(after)) {
                return LineDiff.of(before.get(), after.get(), context);
            }
        }
        return LineDiff.of(lines(from), lines(to), context);
    }

    /// Returns the lines of an object; none for an empty value.
    private static Optional<List<String>> kubernetes(ByteString value, boolean managedFields) {
        return value.isEmpty() ? Optional.of(List.of()) : KubernetesView.of(value)
                .map(object -> object.yaml(managedFields).lines().toList());
    }

    private static List<String> lines(ByteString value) {
        if (!isText(value)) {
            return List.of("(binary, " + value.size() + " bytes, sha256 " + hash(value) + ")");
        }
        return value.isEmpty() ? List.of() : List.of(value.toStringUtf8().split("\n", -1));
    }

    private static boolean isText(ByteString value) {
        return value.isValidUtf8() && value.toStringUtf8().codePoints()
                .allMatch(point -> !Character.isISOControl(point) || "\n\r\t".indexOf(point) >= 0);
    }

    private static String hash(ByteString value) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            value.asReadOnlyByteBufferList().forEach(digest::update);
            return HexFormat.of().formatHex(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }

    /// Returns the lines of an object or list; empty for other values.
    private static Optional<List<String>> json(ByteString value) {
        if (value.isEmpty() || "{[".indexOf(value.byteAt(0)) < 0 || !value.isValidUtf8()) {
            return Optional.empty();
        }
        JsonReader reader = new JsonReader(new StringReader(value.toStringUtf8()));
        reader.setStrictness(Strictness.STRICT);
        try {
            JsonElement element = JsonParser.parseReader(reader);
            return reader.peek() == JsonToken.END_DOCUMENT
                    ? Optional.of(List.of(GSON.toJson(element).split("\n"))) : Optional.empty();
        } catch (JsonParseException | IOException e) {
            return Optional.empty();
        }
    }
}
