package kv.client.copy;

import static kv.client.copy.RecordEncoding.decoded;
import static kv.client.copy.RecordEncoding.isText;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.Reader;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the encoding of a file's records from all of them, because a single one says little: words
/// such as `true` and `postgres` are valid base64. Only the fields of a known tool make a file
/// base64. If nothing but its values speak for base64, the user must decide. Used by one thread.
final class EncodingSurvey {

    private static final Set<String> CONSUL_FIELDS =
            Set.of("key", "flags", "value", "namespace", "partition");
    /// From this length on, a mix of small letters, capitals and digits is hardly a word.
    private static final int MIN_RANDOM_CHARS = 16;

    private long recordCount;
    /// The records that Consul or etcdctl may have written.
    private long consulCount;
    private long etcdctlCount;
    /// The records that look like base64, and those that cannot be.
    private long likelyCount;
    private long plainCount;
    private boolean hasConsulFields;
    private boolean hasLikelyKey;
    /// Whether a record of Consul or etcdctl looks like base64.
    private boolean hasLikelyToolRecord;
    private String firstLikelyLine = "";

    /// Reads a file to its end, unless it is an export, which is always text.
    EncodingSurvey(Reader file) throws IOException {
        var records = new JsonRecordReader(file, new IgnoredFields());
        for (JsonObject record = records.next(); record != null && !record.has("kvsh_export");
                record = records.next()) {
            if (record.has("key") && !records.inResponse()) {
                add(record);
                if (likelyCount == 1 && firstLikelyLine.isEmpty()) {
                    firstLikelyLine = records.lineSuffix();
                }
            }
        }
    }

    private void add(JsonObject record) {
        recordCount++;
        hasConsulFields |= hasConsulFields(record);
        if (isWrittenByKvsh(record)
                || record.has("value") && decoded(record.get("value")).isEmpty()) {
            plainCount++;
            return;
        }
        boolean consul = hasConsulFields(record);
        boolean revisions = record.has("create_revision") && record.has("mod_revision");
        boolean etcdctl = revisions && decoded(record.get("key")).isPresent();
        boolean likelyKey = !consul && looksEncoded(record.get("key"));
        // A record with revisions is etcdctl's, even if somebody has decoded its key.
        boolean likely = likelyKey || looksEncoded(record.get("value"))
                || revisions && (etcdctl || record.has("value"));
        consulCount += consul ? 1 : 0;
        etcdctlCount += etcdctl ? 1 : 0;
        likelyCount += likely ? 1 : 0;
        hasLikelyKey |= likelyKey;
        hasLikelyToolRecord |= likely && (consul || etcdctl);
    }

    /// Returns the encoding of the records outside a response.
    ///
    /// @throws IOException if the file may be meant in more than one way
    RecordEncoding encoding() throws IOException {
        if (isConsulExport()) {
            return RecordEncoding.BASE64_VALUES;
        }
        if (etcdctlCount == recordCount && hasLikelyKey) {
            return RecordEncoding.BASE64;
        }
        if (likelyCount > plainCount || hasLikelyToolRecord) {
            throw new IOException("the values may be base64" + firstLikelyLine + ": add"
                    + " --base64-values to decode the values, --base64 to decode keys and values,"
                    + " or --base64=false to take both as text");
        }
        return RecordEncoding.TEXT;
    }

    /// Returns a warning if records with Consul's fields may be meant in another encoding.
    Optional<String> warning() {
        if (isConsulExport()) {
            return Optional.of("The records have Consul's fields, so their values are decoded from"
                    + " base64. If the values are plain text, use --base64=false.")
                    .filter(text -> likelyCount == 0);
        }
        return Optional.of("The records have Consul's fields, but their values are taken as text,"
                + " not as base64.").filter(text -> hasConsulFields);
    }

    private boolean isConsulExport() {
        return consulCount > 0 && consulCount == recordCount;
    }

    /// Whether a record has the fields of Consul's export, and no others.
    static boolean hasConsulFields(JsonObject record) {
        return record.get("flags") instanceof JsonPrimitive flags && flags.isNumber()
                && isText(record.get("key")) && isText(record.get("value"))
                && CONSUL_FIELDS.containsAll(record.keySet());
    }

    /// Only kvsh writes the lease as a string and the revisions as numbers. The HTTP gateway writes
    /// all numbers as strings.
    private static boolean isWrittenByKvsh(JsonObject record) {
        return isText(record.get("lease")) && !isText(record.get("mod_revision"))
                || Stream.of("value_base64", "value_json", "value_lines").anyMatch(record::has);
    }

    /// Whether a field is base64 that is unlikely to be a word, a number or a path.
    static boolean looksEncoded(JsonElement field) {
        return decoded(field).filter(bytes -> !bytes.isEmpty()).filter(bytes -> isReadable(bytes)
                || field.getAsString().contains("=") || isRandom(field.getAsString())).isPresent();
    }

    private static boolean isReadable(ByteString bytes) {
        return bytes.isValidUtf8() && bytes.toStringUtf8().chars()
                .noneMatch(c -> Character.isISOControl(c) && "\t\r\n".indexOf(c) < 0);
    }

    private static boolean isRandom(String text) {
        return text.length() >= MIN_RANDOM_CHARS && text.chars().anyMatch(Character::isUpperCase)
                && text.chars().anyMatch(Character::isLowerCase)
                && text.chars().anyMatch(Character::isDigit);
    }
}
