package kv.shell.render;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.math.BigInteger;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kv.api.pb.mvccpb.Event;
import kv.api.pb.mvccpb.KeyValue;

/// Converts responses to records for programs: one for each key, event or member. Keys and values
/// are text. If they are not valid UTF-8, they are encoded in base64, in a field with the suffix
/// `_base64`. Ids are hexadecimal, as on the command line. Lists are converted as they are read.
final class Records {

    /// Names of the repeated fields whose elements are the records of a response.
    private static final Set<String> LISTS =
            Set.of("kvs", "members", "alarms", "leases", "users", "roles", "perm", "events");
    /// The end of the names of fields with bytes that are no text.
    static final String BASE64 = "_base64";

    private static final Set<String> IDS = Set.of("ID", "memberID", "leader");

    private Records() {
    }

    /// Returns the records of a response.
    static List<Map<String, Object>> of(Message answer) {
        for (FieldDescriptor field : answer.getDescriptorForType().getFields()) {
            if (field.isRepeated() && LISTS.contains(field.getName())) {
                return new MappedList<>(
                        (List<?>) answer.getField(field), one -> element(field, one));
            }
        }
        return List.of(record(answer));
    }

    private static Map<String, Object> element(FieldDescriptor field, Object value) {
        if (value instanceof Message message) {
            return record(message);
        }
        Map<String, Object> record = new LinkedHashMap<>();
        record.put(field.getName().replaceFirst("s$", ""), value.toString());
        return record;
    }

    /// Returns all fields of a message except headers. Fields without a value are included, so that
    /// all records have the same fields. An event also has the fields of its key-value pair.
    static Map<String, Object> record(Message message) {
        Map<String, Object> record = new LinkedHashMap<>();
        // Reflection would take most of the time of a long range or watch.
        if (message instanceof KeyValue pair) {
            addPair(record, pair);
        } else if (message instanceof Event event) {
            record.put("type", event.getType().name());
            addPair(record, event.getKv());
            if (event.hasPrevKv()) {
                record.put("prev_kv", record(event.getPrevKv()));
            }
        } else {
            addFields(record, message);
        }
        return record;
    }

    private static void addPair(Map<String, Object> record, KeyValue pair) {
        add(record, "key", pair.getKey());
        record.put("create_revision", pair.getCreateRevision());
        record.put("mod_revision", pair.getModRevision());
        record.put("version", pair.getVersion());
        add(record, "value", pair.getValue());
        record.put("lease", id(pair.getLease()));
    }

    private static void addFields(Map<String, Object> record, Message message) {
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            if (field.getName().equals("header")) {
                continue;
            }
            Object value = message.getField(field);
            if (field.isRepeated()) {
                record.put(field.getName(),
                        new MappedList<>((List<?>) value, one -> value(field, one)));
            } else if (!(value instanceof Message) || message.hasField(field)) {
                add(record, field.getName(), value instanceof ByteString ? value
                        : value(field, value));
            }
        }
    }

    /// Adds a field. Bytes become text, or base64 in a field with another name.
    static void add(Map<String, Object> record, String name, Object value) {
        if (!(value instanceof ByteString bytes)) {
            record.put(name, value);
        } else if (bytes.isValidUtf8()) {
            record.put(name, bytes.toStringUtf8());
        } else {
            record.put(name + BASE64, base64(bytes));
        }
    }

    private static String base64(ByteString bytes) {
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }

    private static Object value(FieldDescriptor field, Object value) {
        return switch (value) {
            case Message message -> record(message);
            case ByteString bytes -> bytes.isValidUtf8() ? bytes.toStringUtf8() : base64(bytes);
            case EnumValueDescriptor constant -> constant.getName();
            case Long id when IDS.contains(field.getName()) -> id(id);
            case Long number when field.getType() == FieldDescriptor.Type.UINT64 ->
                    new BigInteger(Long.toUnsignedString(number));
            case Integer number when field.getType() == FieldDescriptor.Type.UINT32 ->
                    Integer.toUnsignedLong(number);
            default -> value;
        };
    }

    private static String id(long id) {
        return id == 0 ? "" : Long.toHexString(id);
    }
}
