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
import java.util.HashMap;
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
import kv.client.leases.LockKeys;

/// Reads a file that [Export] has written, the output of `get -w jsonl` or `get -w json`, or an
/// export of Consul. Every error names the line or the key. Used by one thread.
public final class ExportReader {

    private static final int RADIX = 16;
    /// A rounded id has 17 digits and zeros, and a server's own ids have at least 18.
    private static final int ROUNDING = 10;
    /// After so many of etcdctl's keys without any value, the file counts as a list of names.
    private static final int MAX_HELD = 10_000;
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
    private final RecordTtls recordTtls;
    private JsonObject ahead;
    private Origin origin = new Origin(ByteString.EMPTY, 0, 0);
    /// Whether the last object of an export has yet to come.
    private boolean open;
    /// That of records outside a response.
    private RecordEncoding encoding;
    private boolean hasValues;
    /// Whether the file has a key, or the first object of an export.
    private boolean recognized;

    /// What the first object of an export says.
    private record Origin(ByteString prefix, long revision, long cluster) {
    }

    /// Reads the first object, and takes records as text. [ImportFile] knows better.
    ///
    /// @throws IOException if the file cannot be read or has another format
    public ExportReader(Reader file) throws IOException {
        this(file, RecordEncoding.TEXT, ImportFile.TtlUse.IGNORE);
    }

    /// @param encoding that of records outside an export or a response
    ExportReader(Reader file, RecordEncoding encoding, ImportFile.TtlUse ttlUse)
            throws IOException {
        records = new JsonRecordReader(file, ignored);
        recordTtls = new RecordTtls(ttlUse);
        this.encoding = encoding;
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
        encoding = RecordEncoding.TEXT;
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
        return ttl == null ? recordTtls.seconds(lease) : OptionalLong.of(ttl);
    }

    /// Whether an id only stands for the field `ttl` of its keys, which need a new lease.
    boolean isNewLease(long lease) {
        return recordTtls.seconds(lease).isPresent();
    }

    /// Returns sentences about what was read so far, but will not be imported as it may be meant.
    List<String> warnings() {
        return ignored.warnings();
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

    /// Returns the remaining keys. Errors are [UncheckedIOException]s.
    public Stream<KeyValue> keys() {
        return Stream.generate(() -> {
            try {
                return next();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }).takeWhile(Optional::isPresent).map(Optional::orElseThrow);
    }

    private KeyValue pair(JsonObject object) throws IOException {
        OptionalLong newLease = recordTtls.extractLease(object, records);
        boolean base64 = records.inResponse() || encoding == RecordEncoding.BASE64;
        recognized = true;
        hasValues |= !base64 || object.has("value");
        String valueField = VALUE_FIELDS.stream().filter(name -> !base64 && object.has(name))
                .findFirst().orElse("value");
        ignored.add(object, Stream.concat(OTHER_FIELDS.stream(),
                Stream.of(object.has("key") ? "key" : "key_base64", valueField))
                .collect(Collectors.toSet()), this::place);
        KeyValue pair = base64 ? base64Pair(object) : textPair(object);
        if (!base64 && encoding == RecordEncoding.BASE64_VALUES && valueField.equals("value")) {
            pair = pair.toBuilder().setValue(RecordEncoding.decoded(object.get("value"))
                    .orElseThrow(() -> new IOException("a value is not base64" + place()))).build();
        }
        // A lock's key is recognised by its own lease.
        return newLease.isEmpty() || LockKeys.matches(pair) ? pair
                : pair.toBuilder().setLease(newLease.getAsLong()).build();
    }

    private KeyValue base64Pair(JsonObject object) throws IOException {
        if (EncodingSurvey.hasConsulFields(object)
                && !EncodingSurvey.looksEncoded(object.get("key"))) {
            throw new IOException("Consul does not encode its keys" + place()
                    + ": import its export without --base64");
        }
        ByteString key = RecordEncoding.decoded(object.get("key")).orElse(ByteString.EMPTY);
        Optional<ByteString> value = object.has("value")
                ? RecordEncoding.decoded(object.get("value")) : Optional.of(ByteString.EMPTY);
        // A deletion in the output of `watch` has only the revision of the change.
        if (key.isEmpty() || value.isEmpty()
                || !object.has("value") && !object.has("create_revision")) {
            throw records.refusal("a key needs a name and a value in base64");
        }
        return KeyValue.newBuilder().setKey(key).setValue(value.get())
                .setLease(unrounded(number(object, "lease", 10), key)).build();
    }

    /// jq 1.6 and JavaScript round large numbers, which would hide that a key belongs to a lock.
    private static long unrounded(long lease, ByteString key) {
        String name = key.toStringUtf8();
        String end = name.substring(name.lastIndexOf('/') + 1);
        long named = end.matches("[0-7][0-9a-f]{15}|[0-9a-f]{1,15}") ? Long.parseLong(end, RADIX)
                : lease;
        return (double) named == (double) lease && lease % ROUNDING == 0 ? named : lease;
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
