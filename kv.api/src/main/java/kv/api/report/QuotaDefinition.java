package kv.api.report;

import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.StringReader;
import java.util.LinkedHashMap;
import java.util.Map;

/// The quota of a key prefix, as stored under [#KEY_PREFIX]. Every instance is valid: the
/// constructor throws an [IllegalArgumentException] whose message tells the user what is wrong.
///
/// @param prefix the start of the keys that the quota covers
/// @param bytes the limit of the live keys and values in bytes; null if unlimited
/// @param keys the limit of the number of live keys; null if unlimited
/// @param warnOnly whether writes above the limits are admitted
public record QuotaDefinition(String prefix, Long bytes, Long keys, boolean warnOnly) {
    /// The key of a definition is this text, followed by the prefix.
    public static final String KEY_PREFIX = "_kvd/quotas/";
    public static final int MAX_QUOTAS = 1_000;
    public static final int MAX_PREFIX_BYTES = 256;
    public static final int MAX_VALUE_BYTES = 1_024;
    private static final String RESERVED_PREFIX = "_kvd/";
    private static final String BAD_VALUE = "the value must be a JSON object with only the whole"
            + " numbers bytes and keys, and the boolean warn_only";

    public QuotaDefinition {
        require(!prefix.isEmpty(), "the prefix is empty");
        require(ByteString.copyFromUtf8(prefix).size() <= MAX_PREFIX_BYTES,
                "the prefix is longer than " + MAX_PREFIX_BYTES + " bytes");
        require(prefix.chars().noneMatch(Character::isISOControl),
                "the prefix contains a control character");
        require(!overlap(prefix, RESERVED_PREFIX), "no quota may cover keys under _kvd/");
        require(bytes != null || keys != null, "a quota needs a limit of bytes or of keys");
        require(bytes == null || bytes >= 0, "the limit of bytes is negative");
        require(keys == null || keys >= 0, "the limit of keys is negative");
    }

    /// Reads a stored definition.
    ///
    /// @param key a key that begins with [#KEY_PREFIX]
    /// @throws IllegalArgumentException if the definition is invalid
    public static QuotaDefinition parse(ByteString key, ByteString value) {
        require(key.isValidUtf8(), "the prefix is not UTF-8");
        require(value.size() <= MAX_VALUE_BYTES, BAD_VALUE);
        try (var json = new JsonReader(new StringReader(value.toStringUtf8()))) {
            json.setStrictness(Strictness.STRICT);
            return read(key.substring(KEY_PREFIX.length()).toStringUtf8(), json);
        } catch (IOException | IllegalStateException | NumberFormatException e) {
            throw new IllegalArgumentException(BAD_VALUE, e);
        }
    }

    private static QuotaDefinition read(String prefix, JsonReader json) throws IOException {
        Long bytes = null;
        Long keys = null;
        boolean warnOnly = false;
        json.beginObject();
        while (json.hasNext()) {
            switch (json.nextName()) {
                case "bytes" -> bytes = json.nextLong();
                case "keys" -> keys = json.nextLong();
                case "warn_only" -> warnOnly = json.nextBoolean();
                default -> throw new IllegalArgumentException(BAD_VALUE);
            }
        }
        json.endObject();
        require(json.peek() == JsonToken.END_DOCUMENT, BAD_VALUE);
        return new QuotaDefinition(prefix, bytes, keys, warnOnly);
    }

    /// Whether a key can begin with both prefixes.
    public static boolean overlap(String first, String second) {
        return first.startsWith(second) || second.startsWith(first);
    }

    /// The key under which this definition is stored.
    public ByteString key() {
        return ByteString.copyFromUtf8(KEY_PREFIX + prefix);
    }

    /// The stored value of this definition.
    public ByteString value() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("bytes", bytes);
        fields.put("keys", keys);
        if (warnOnly) {
            fields.put("warn_only", true);
        }
        return ByteString.copyFromUtf8(ReportJson.text(fields));
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }
}
