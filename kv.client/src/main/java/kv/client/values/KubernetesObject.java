package kv.client.values;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Decodes objects that Kubernetes stores in its protobuf format: `k8s` and a zero byte, then a
/// message `runtime.Unknown` with the type and the encoded object. The type and the metadata are
/// the same for all objects and get their names. Other fields have their numbers, because their
/// names are only in the sources of each type. Stateless.
final class KubernetesObject {

    private static final ByteString MAGIC = ByteString.copyFrom(new byte[] {'k', '8', 's', 0});
    private static final int MAX_DEPTH = 20;
    /// The year 9999.
    private static final long MAX_SECONDS = 253_402_300_799L;

    /// The text fields of `ObjectMeta`, by number.
    private static final Map<Integer, String> TEXTS = Map.of(
            1, "name", 2, "generateName", 3, "namespace", 5, "uid", 6, "resourceVersion");

    private KubernetesObject() {
    }

    /// Returns the object as maps, lists, texts and numbers; empty if the value is not one.
    static Optional<Map<String, Object>> decode(ByteString value) {
        if (!value.startsWith(MAGIC)) {
            return Optional.empty();
        }
        try {
            UnknownFieldSet envelope = UnknownFieldSet.parseFrom(value.substring(MAGIC.size()));
            var object = new LinkedHashMap<String, Object>();
            UnknownFieldSet type = message(envelope, 1);
            object.put("apiVersion", text(type, 1));
            object.put("kind", text(type, 2));
            ByteString raw = bytes(envelope, 2);
            UnknownFieldSet content = UnknownFieldSet.parseFrom(raw);
            object.put("metadata", metadata(message(content, 1)));
            content.asMap().forEach((number, field) -> {
                if (number != 1) {
                    object.put("field" + number, plain(field, 1));
                }
            });
            return Optional.of(object);
        } catch (InvalidProtocolBufferException e) {
            return Optional.empty();
        }
    }

    private static Map<String, Object> metadata(UnknownFieldSet fields)
            throws InvalidProtocolBufferException {
        var metadata = new LinkedHashMap<String, Object>();
        for (int number : List.of(1, 2, 3, 5, 6)) {
            if (!text(fields, number).isEmpty()) {
                metadata.put(TEXTS.get(number), text(fields, number));
            }
        }
        number(fields, 7).ifPresent(generation -> metadata.put("generation", generation));
        for (int number : List.of(8, 9)) {
            Optional<Long> seconds = number(message(fields, number), 1);
            seconds.filter(time -> time >= 0 && time <= MAX_SECONDS).ifPresent(time -> metadata.put(
                    number == 8 ? "creationTimestamp" : "deletionTimestamp",
                    Instant.ofEpochSecond(time).toString()));
        }
        addPairs(metadata, "labels", fields.getField(11));
        addPairs(metadata, "annotations", fields.getField(12));
        List<String> finalizers = fields.getField(14).getLengthDelimitedList().stream()
                .map(ByteString::toStringUtf8).toList();
        if (!finalizers.isEmpty()) {
            metadata.put("finalizers", finalizers);
        }
        return metadata;
    }

    /// Adds a map of texts. It is encoded as messages with the fields key and value.
    private static void addPairs(Map<String, Object> metadata, String name, Field field)
            throws InvalidProtocolBufferException {
        var pairs = new LinkedHashMap<String, Object>();
        for (ByteString entry : field.getLengthDelimitedList()) {
            UnknownFieldSet pair = UnknownFieldSet.parseFrom(entry);
            pairs.put(text(pair, 1), text(pair, 2));
        }
        if (!pairs.isEmpty()) {
            metadata.put(name, pairs);
        }
    }

    /// Converts a field without a known name. A field that occurs several times becomes a list.
    private static Object plain(Field field, int depth) {
        List<Object> values = new ArrayList<>();
        values.addAll(field.getVarintList());
        values.addAll(field.getFixed32List());
        values.addAll(field.getFixed64List());
        field.getLengthDelimitedList().forEach(bytes -> values.add(plain(bytes, depth)));
        return values.size() == 1 ? values.getFirst() : values;
    }

    /// The format does not say whether bytes are text or a message. Text is tried first, because a
    /// message rarely consists of printable characters.
    private static Object plain(ByteString bytes, int depth) {
        if (ValueForms.isPrintable(bytes)) {
            return bytes.toStringUtf8();
        }
        try {
            UnknownFieldSet fields = UnknownFieldSet.parseFrom(bytes);
            if (depth < MAX_DEPTH && !fields.asMap().isEmpty()) {
                var message = new LinkedHashMap<String, Object>();
                fields.asMap().forEach((number, field) ->
                        message.put("field" + number, plain(field, depth + 1)));
                return message;
            }
        } catch (InvalidProtocolBufferException e) {
            // These are other bytes.
        }
        return "(" + bytes.size() + " bytes)";
    }

    private static ByteString bytes(UnknownFieldSet fields, int number) {
        List<ByteString> values = fields.getField(number).getLengthDelimitedList();
        return values.isEmpty() ? ByteString.EMPTY : values.getLast();
    }

    private static String text(UnknownFieldSet fields, int number) {
        return bytes(fields, number).toStringUtf8();
    }

    private static UnknownFieldSet message(UnknownFieldSet fields, int number)
            throws InvalidProtocolBufferException {
        return UnknownFieldSet.parseFrom(bytes(fields, number));
    }

    private static Optional<Long> number(UnknownFieldSet fields, int number) {
        List<Long> values = fields.getField(number).getVarintList();
        return values.isEmpty() ? Optional.empty() : Optional.of(values.getLast());
    }
}
