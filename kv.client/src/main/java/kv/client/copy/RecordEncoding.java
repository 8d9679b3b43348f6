package kv.client.copy;

import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.ByteString;
import java.util.Base64;
import java.util.Optional;

/// How a JSON record of an import file encodes its fields `key` and `value`. kvsh, etcdctl and
/// Consul use the same field names.
public enum RecordEncoding {

    /// Plain text, as kvsh writes keys and values.
    TEXT,
    /// Base64, as `etcdctl get -w json` writes keys and values, with leases in decimal and without
    /// empty values.
    BASE64,
    /// Keys as text and values in base64, as `consul kv export` writes them.
    BASE64_VALUES;

    private static final int BASE64_GROUP_CHARS = 4;

    static boolean isText(JsonElement field) {
        return field instanceof JsonPrimitive primitive && primitive.isString();
    }

    /// Returns the bytes of a field; empty unless it is base64 with its padding. Like Consul, this
    /// skips the line breaks that the program `base64` puts into a long text.
    static Optional<ByteString> decoded(JsonElement field) {
        try {
            return Optional.ofNullable(field).filter(RecordEncoding::isText)
                    .map(text -> text.getAsString().replace("\r", "").replace("\n", ""))
                    .filter(text -> text.length() % BASE64_GROUP_CHARS == 0)
                    .map(text -> ByteString.copyFrom(Base64.getDecoder().decode(text)));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
