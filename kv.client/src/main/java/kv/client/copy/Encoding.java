package kv.client.copy;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.ByteString;
import java.util.Base64;
import java.util.Optional;

/// How a record holds its fields `key` and `value`. kvsh and etcdctl use the same names.
public enum Encoding {

    /// As kvsh writes them.
    TEXT,
    /// As `etcdctl get -w json` writes them, with leases in decimal and without empty values.
    BASE64;

    private static final int GROUP = 4;

    /// Finds the encoding of a record; empty if it is ambiguous.
    ///
    /// @param earlier that of the file's earlier records, which decides in case of doubt
    static Optional<Encoding> of(JsonObject record, Optional<Encoding> earlier) {
        Optional<ByteString> key = decoded(record.get("key")).filter(name -> !name.isEmpty());
        // The HTTP gateway writes all numbers as texts, kvsh only the lease.
        if (key.isEmpty() || record.has("value") && decoded(record.get("value")).isEmpty()
                || isText(record.get("lease")) && !isText(record.get("mod_revision"))
                || record.keySet().stream().anyMatch(name -> name.startsWith("value_"))) {
            return Optional.of(TEXT);
        }
        // A word such as "name" is base64 too, but rarely that of a text.
        boolean likely = isPadded(record.get("key")) || key.get().isValidUtf8()
                && key.get().toStringUtf8().chars().noneMatch(Character::isISOControl);
        if (record.has("create_revision") && record.has("mod_revision")) {
            return likely ? Optional.of(BASE64) : earlier;
        }
        return likely || isPadded(record.get("value"))
                ? earlier : earlier.or(() -> Optional.of(TEXT));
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
            return Optional.ofNullable(field).filter(Encoding::isText).map(JsonElement::getAsString)
                    .filter(text -> text.length() % GROUP == 0)
                    .map(text -> ByteString.copyFrom(Base64.getDecoder().decode(text)));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
