package kv.client.copy;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.text.TextFileReader;

/// Reads a file that [Export] has written, the output of `get -w jsonl` or `get -w json`, or an
/// export of Consul. Every error names the line or the key. Used by one thread.
public final class ExportReader {

    private static final int RADIX = 16;
    /// After so many of etcdctl's keys without any value, the file counts as a list of names.
    private static final int MAX_HELD = 10_000;
    private static final Comparator<ByteString> ORDER =
            ByteString.unsignedLexicographicalComparator();
    private static final Set<String> FIRST_FIELDS =
            Set.of("kvsh_export", "prefix", "prefix_base64", "revision", "cluster");
    /// The fields that can hold a value. The first that a record has is used.
    private static final List<String> VALUE_FIELDS =
            List.of("value_lines", "value_json", "value", "value_base64");
    /// The lease, and the history of a key in its old cluster, which nobody expects to be imported.
    private static final List<String> OTHER_FIELDS =
            List.of("lease", "create_revision", "mod_revision", "version", "type", "prev_kv");

    private final IgnoredFields ignored = new IgnoredFields();
    private final JsonRecordReader records;
    /// Keys that were read in search of a value.
    private final Queue<KeyValue> held = new ArrayDeque<>();
    private final Map<Long, Long> ttls = new HashMap<>();
    private JsonObject ahead;
    private Origin origin = new Origin(ByteString.EMPTY, 0, 0);
    /// Whether the last object of an export has yet to come.
    private boolean open;
    /// The encoding that the user or the first object has named.
    private Optional<RecordEncoding> stated;
    private Optional<RecordEncoding> found = Optional.empty();
    private boolean hasValues;
    /// Whether the file has a key, or the first object of an export.
    private boolean recognized;
    /// The warning if the records with Consul's fields may have been meant in another encoding.
    private Optional<String> consulWarning = Optional.empty();

    /// What the first object of an export says.
    private record Origin(ByteString prefix, long revision, long cluster) {
    }

    /// Reads the first object.
    ///
    /// @throws IOException if the file cannot be read or has another format
    public ExportReader(Reader file) throws IOException {
        this(file, Optional.empty());
    }

    /// @param encoding that of records outside an export or a response; empty to detect it
    public ExportReader(Reader file, Optional<RecordEncoding> encoding) throws IOException {
        records = new JsonRecordReader(file, ignored);
        stated = encoding;
        ahead = records.next();
        if (records.isBlank()) {
            throw new IOException("the file is empty");
        }
        if (ahead != null && ahead.has("kvsh_export")) {
            begin(ahead);
            ahead = null;
        }
    }

    private void begin(JsonObject first) throws IOException {
        String version = text(first, "kvsh_export");
        open = version.equals(Integer.toString(Export.VERSION));
        if (!open && !version.equals("1")) {
            throw new IOException(
                    "this kvsh reads formats up to " + Export.VERSION + ", not " + version);
        }
        recognized = true;
        ignored.add(first, FIRST_FIELDS, this::place);
        stated = Optional.of(RecordEncoding.TEXT);
        origin = new Origin(bytes(first, "prefix").orElse(ByteString.EMPTY),
                number(first, "revision", 10), number(first, "cluster", RADIX));
    }

    /// The beginning of all exported keys.
    public ByteString prefix() {
        return origin.prefix();
    }

    /// The revision of the export; 0 if it is unknown.
    public long revision() {
        return origin.revision();
    }

    /// The id of the exported cluster; 0 if it is unknown.
    public long cluster() {
        return origin.cluster();
    }

    /// Returns for how many seconds a lease was granted: 0 if it had ended at the export, empty if
    /// the file does not say it.
    public OptionalLong ttl(long lease) {
        Long ttl = ttls.get(lease);
        return ttl == null ? OptionalLong.empty() : OptionalLong.of(ttl);
    }

    /// Returns sentences about what was read so far, but will not be imported as it may be meant.
    public List<String> warnings() {
        List<String> warnings = new ArrayList<>(ignored.warnings());
        consulWarning.ifPresent(warnings::add);
        return warnings;
    }

    /// Returns the next key; empty at the end.
    ///
    /// @throws IOException if the file cannot be read or is damaged
    public Optional<KeyValue> next() throws IOException {
        // etcdctl writes an empty value like one that --keys-only has left out.
        while (held.isEmpty() || !hasValues && held.size() < MAX_HELD) {
            Optional<KeyValue> pair = read();
            if (pair.isEmpty()) {
                break;
            }
            held.add(pair.get());
        }
        if (!held.isEmpty() && !hasValues) {
            throw new IOException("no key has a value" + place() + ": get them without"
                    + " --keys-only, or add \"value\":\"\" to the first if they are empty");
        }
        return Optional.ofNullable(held.poll());
    }

    /// Reads to the end of the file, and returns the number of keys on the way.
    ///
    /// @throws IOException if the file cannot be read or is damaged
    public long countRemainingKeys() throws IOException {
        long count = 0;
        while (next().isPresent()) {
            count++;
        }
        return count;
    }

    private Optional<KeyValue> read() throws IOException {
        JsonObject object = ahead == null ? records.next() : ahead;
        ahead = null;
        while (object != null && !object.has("key") && !object.has("key_base64")) {
            if (new JsonPrimitive(true).equals(object.get("end"))) {
                return end(object);
            }
            if (!object.has("lease") || !object.has("ttl")) {
                throw records.refusal("an object has no field \"key\"" + object.keySet().stream()
                        .findFirst().map(name -> ", but begins with " + IgnoredFields.quoted(name))
                        .orElse(""));
            }
            ignored.add(object, Set.of("lease", "ttl"), this::place);
            ttls.put(number(object, "lease", RADIX), number(object, "ttl", 10));
            object = records.next();
        }
        if (object == null && open) {
            throw new IOException("the export is incomplete" + place() + ": make it again, or add"
                    + " the line " + Export.END + " to use this part");
        }
        if (object == null && (!ttls.isEmpty() || !ignored.warnings().isEmpty())) {
            requireRecognized();
        }
        return object == null ? Optional.empty() : Optional.of(pair(object));
    }

    /// Another document may happen to have the fields of a lease, of a response or of the end.
    private void requireRecognized() throws IOException {
        if (!recognized) {
            throw records.refusal("no object has a field \"key\"");
        }
    }

    private Optional<KeyValue> end(JsonObject last) throws IOException {
        requireRecognized();
        ignored.add(last, Set.of("end"), this::place);
        open = false;
        if (records.next() != null) {
            throw new IOException("move the line " + Export.END + " to the end" + place());
        }
        return Optional.empty();
    }

    /// Returns all keys in their order. Errors are [UncheckedIOException]s.
    public Iterator<KeyValue> keys() {
        return new Iterator<>() {

            private KeyValue last = KeyValue.getDefaultInstance();
            private Optional<KeyValue> next = read();

            private Optional<KeyValue> read() {
                try {
                    Optional<KeyValue> pair = ExportReader.this.next();
                    if (pair.isPresent() && ORDER.compare(
                            pair.get().getKey(), last.getKey()) <= 0) {
                        throw new IOException("the keys are not in their order" + place());
                    }
                    if (pair.isPresent() && !pair.get().getKey().startsWith(prefix())) {
                        throw new IOException("a key does not begin with the prefix" + place());
                    }
                    last = pair.orElse(last);
                    return pair;
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }

            @Override
            public boolean hasNext() {
                return next.isPresent();
            }

            @Override
            public KeyValue next() {
                KeyValue pair = next.orElseThrow();
                next = read();
                return pair;
            }
        };
    }

    private KeyValue pair(JsonObject object) throws IOException {
        RecordEncoding encoding = encoding(object);
        boolean text = encoding == RecordEncoding.TEXT;
        recognized = true;
        hasValues |= text || object.has("value");
        String valueField = VALUE_FIELDS.stream().filter(name -> text && object.has(name))
                .findFirst().orElse("value");
        ignored.add(object, Stream.concat(OTHER_FIELDS.stream(),
                Stream.of(object.has("key") ? "key" : "key_base64", valueField))
                .collect(Collectors.toSet()), this::place);
        return switch (encoding) {
            case TEXT -> textPair(object);
            case BASE64 -> base64Pair(object);
            case CONSUL -> textPair(object).toBuilder()
                    .setValue(RecordEncoding.decoded(object.get("value")).orElseThrow()).build();
        };
    }

    private RecordEncoding encoding(JsonObject object) throws IOException {
        if (records.inResponse()) {
            return RecordEncoding.BASE64;
        }
        boolean consul = RecordEncoding.hasConsulFields(object);
        if (consul && stated.equals(Optional.of(RecordEncoding.BASE64))
                && !RecordEncoding.hasEncodedKey(object)) {
            throw new IOException("Consul does not encode its keys" + place()
                    + ": import its export without --base64");
        }
        if (consul && stated.isEmpty() && text(object, "value").isEmpty()) {
            // A folder of Consul says nothing about the other values.
            return found.orElse(RecordEncoding.TEXT);
        }
        Optional<RecordEncoding> own = stated.or(() -> RecordEncoding.of(object, found));
        // Only a record with Consul's fields is known to be encoded as the earlier ones of Consul.
        if (own.isEmpty() || found.isPresent() && !found.equals(own)
                || own.get() == RecordEncoding.CONSUL && !consul) {
            throw records.refusal("keys and values may be text or base64: import with --base64 if"
                    + " both are base64, or with --base64=false if both are text; if only a value"
                    + " is base64, rename its field to value_base64");
        }
        if (stated.isEmpty() && own.get() == RecordEncoding.TEXT
                && RecordEncoding.mayHaveEncodedValue(object)) {
            throw records.refusal("another tool has written this record, and its value may be"
                    + " base64: if so, rename the fields value to value_base64; otherwise import"
                    + " with --base64=false");
        }
        if (consul) {
            consulWarning = consulWarning.or(() -> own.get().warningAboutConsul(object));
        }
        found = own;
        return own.get();
    }

    private KeyValue base64Pair(JsonObject object) throws IOException {
        ByteString key = RecordEncoding.decoded(object.get("key")).orElse(ByteString.EMPTY);
        Optional<ByteString> value = object.has("value")
                ? RecordEncoding.decoded(object.get("value")) : Optional.of(ByteString.EMPTY);
        // A deletion in the output of `watch` has only the revision of the change.
        if (key.isEmpty() || value.isEmpty()
                || !object.has("value") && !object.has("create_revision")) {
            throw records.refusal("a key needs a name and a value in base64");
        }
        return KeyValue.newBuilder().setKey(key).setValue(value.get())
                .setLease(number(object, "lease", 10)).build();
    }

    private KeyValue textPair(JsonObject object) throws IOException {
        ByteString key = bytes(object, "key").orElse(ByteString.EMPTY);
        Optional<ByteString> value = object.has("value_lines") ? Optional.of(lines(object))
                : object.has("value_json") ? Optional.of(ByteString.copyFromUtf8(
                        intact(CompactJson.text(object.get("value_json")))))
                : bytes(object, "value");
        // A deletion in the output of `watch` has an empty value that the key never had.
        if (key.isEmpty() || value.isEmpty()
                || object.has("type") && text(object, "type").equals("DELETE")) {
            throw records.refusal("a key needs a name and a value");
        }
        return KeyValue.newBuilder().setKey(key).setValue(value.get())
                .setLease(number(object, "lease", RADIX)).build();
    }

    private ByteString lines(JsonObject object) throws IOException {
        List<String> lines = new ArrayList<>();
        if (!(object.get("value_lines") instanceof JsonArray list)) {
            throw records.refusal("value_lines is not a list");
        }
        for (JsonElement line : list) {
            lines.add(text(line, "value_lines"));
        }
        return ByteString.copyFromUtf8(String.join("\n", lines));
    }

    private Optional<ByteString> bytes(JsonObject object, String name) throws IOException {
        if (object.has(name)) {
            return Optional.of(ByteString.copyFromUtf8(text(object, name)));
        }
        if (!object.has(name + "_base64")) {
            return Optional.empty();
        }
        try {
            return Optional.of(ByteString.copyFrom(
                    Base64.getDecoder().decode(text(object, name + "_base64"))));
        } catch (IllegalArgumentException e) {
            throw records.refusal(name + "_base64 is not base64");
        }
    }

    private long number(JsonObject object, String name, int radix) throws IOException {
        String text = object.has(name) ? text(object, name) : "";
        try {
            return text.isEmpty() ? 0 : Long.parseUnsignedLong(text, radix);
        } catch (NumberFormatException e) {
            throw records.refusal(name + " is not a number: " + text);
        }
    }

    private String text(JsonObject object, String name) throws IOException {
        return text(object.get(name), name);
    }

    private String text(JsonElement value, String name) throws IOException {
        if (!value.isJsonPrimitive()) {
            throw records.refusal(name + " is not a text"
                    + (name.equals("value") ? ": to store JSON, name the field value_json" : ""));
        }
        return intact(value.getAsString());
    }

    private String intact(String text) throws IOException {
        if (TextFileReader.hasInvalidBytes(text)) {
            throw new IOException(TextFileReader.INVALID_UTF8_MESSAGE + place());
        }
        return text;
    }

    private String place() {
        return records.lineSuffix();
    }
}
