package kv.client.copy;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.ByteString;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;

/// How a JSON record of an import file encodes its fields `key` and `value`. kvsh, etcdctl and
/// Consul use the same field names.
public enum RecordEncoding {

    /// Plain text, as kvsh writes keys and values.
    TEXT,
    /// Base64, as `etcdctl get -w json` writes keys and values, with leases in decimal and without
    /// empty values.
    BASE64,
    /// Keys as text and values in base64, as `consul kv export` writes them.
    CONSUL;

    private static final int BASE64_GROUP_CHARS = 4;
    private static final Set<String> KVSH_FIELDS = Set.of("key", "key_base64", "value");
    private static final Set<String> CONSUL_FIELDS =
            Set.of("key", "flags", "value", "namespace", "partition");

    /// Finds the encoding of a record; empty if it is ambiguous.
    ///
    /// @param earlier the encoding of the file's earlier records, which decides in case of doubt
    static Optional<RecordEncoding> of(JsonObject record, Optional<RecordEncoding> earlier) {
        if (hasConsulFields(record)) {
            return Optional.of(mayHaveEncodedValue(record) ? CONSUL
                    : decoded(record.get("value")).isEmpty() ? TEXT : earlier.orElse(TEXT));
        }
        Optional<ByteString> key = decoded(record.get("key")).filter(name -> !name.isEmpty());
        if (key.isEmpty() || record.has("value") && decoded(record.get("value")).isEmpty()
                || isWrittenByKvsh(record)
                || record.keySet().stream().anyMatch(name -> name.startsWith("value_"))) {
            return Optional.of(TEXT);
        }
        // A word such as "name" is valid base64 too, but rarely decodes to printable text.
        boolean likely = isPadded(record.get("key")) || isPrintable(key.get());
        if (record.has("create_revision") && record.has("mod_revision")) {
            return likely ? Optional.of(BASE64) : earlier;
        }
        return likely || isPadded(record.get("value"))
                ? earlier : earlier.or(() -> Optional.of(TEXT));
    }

    /// Returns a warning if a record with Consul's fields may be misread in this encoding.
    Optional<String> warningAboutConsul(JsonObject record) {
        if (this == TEXT) {
            return Optional.of("The records have Consul's fields, but their values are taken as"
                    + " text, not as base64.");
        }
        // A word such as "postgres" is valid base64 too.
        return decoded(record.get("value")).filter(bytes -> this == CONSUL && !bytes.isValidUtf8())
                .map(binary -> "The records have Consul's fields, so their values are decoded"
                        + " from base64, and some become binary. If the values are plain text,"
                        + " remove the fields \"flags\".");
    }

    /// Whether a record has the fields of Consul's export, and no others.
    static boolean hasConsulFields(JsonObject record) {
        return record.get("flags") instanceof JsonPrimitive flags && flags.isNumber()
                && isText(record.get("key")) && isText(record.get("value"))
                && CONSUL_FIELDS.containsAll(record.keySet());
    }

    /// Whether the key of a record is base64 of printable text.
    static boolean hasEncodedKey(JsonObject record) {
        return decoded(record.get("key")).filter(RecordEncoding::isPrintable).isPresent();
    }

    /// Whether a record that seems to be text has fields of another tool, and a value that may be
    /// base64. Consul encodes only the value, and so does etcdctl once the keys are decoded.
    static boolean mayHaveEncodedValue(JsonObject record) {
        return !isWrittenByKvsh(record) && !KVSH_FIELDS.containsAll(record.keySet())
                && decoded(record.get("value")).filter(bytes -> !bytes.isEmpty())
                        // Four base64 characters are often a plain word, such as "true".
                        .filter(bytes -> bytes.size() != BASE64_GROUP_CHARS - 1
                                || bytes.isValidUtf8()
                                        && bytes.toStringUtf8().matches("[\\P{Cc}\\s]*"))
                        .isPresent();
    }

    /// Only kvsh writes the lease as a string and the revisions as numbers. The HTTP gateway writes
    /// all numbers as strings.
    private static boolean isWrittenByKvsh(JsonObject record) {
        return isText(record.get("lease")) && !isText(record.get("mod_revision"));
    }

    private static boolean isPrintable(ByteString bytes) {
        return bytes.isValidUtf8()
                && bytes.toStringUtf8().chars().noneMatch(Character::isISOControl);
    }

    private static boolean isPadded(JsonElement field) {
        return isText(field) && field.getAsString().endsWith("=");
    }

    private static boolean isText(JsonElement field) {
        return field instanceof JsonPrimitive primitive && primitive.isString();
    }

    /// Returns the bytes of a field; empty unless it is base64 with its padding.
    static Optional<ByteString> decoded(JsonElement field) {
        try {
            return Optional.ofNullable(field).filter(RecordEncoding::isText)
                    .map(JsonElement::getAsString)
                    .filter(text -> text.length() % BASE64_GROUP_CHARS == 0)
                    .map(text -> ByteString.copyFrom(Base64.getDecoder().decode(text)));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
