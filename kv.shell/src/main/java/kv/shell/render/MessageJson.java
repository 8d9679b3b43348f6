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

/// Converts messages to etcdctl's JSON: only fields that are set, with the names and in the order
/// of the `.proto` files, and 64-bit integers as numbers. Protobuf's own JSON format differs in all
/// of these points. The result is for [JsonText].
final class MessageJson {

    /// Fields that `--hex` prints in hexadecimal.
    private static final Set<String> IDS = Set.of("cluster_id", "member_id", "ID");

    private final boolean hexIds;

    private MessageJson(boolean hexIds) {
        this.hexIds = hexIds;
    }

    static Map<String, Object> of(Message message) {
        return new MessageJson(false).object(message);
    }

    static Map<String, Object> withHexIds(Message message) {
        return new MessageJson(true).object(message);
    }

    private Map<String, Object> object(Message message) {
        Map<String, Object> json = new LinkedHashMap<>();
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            if (field.isRepeated()) {
                addAll(json, field, (List<?>) message.getField(field));
            } else if (message.hasField(field)) {
                Object value = element(field, message.getField(field));
                Map<String, Object> in = json;
                if (field.getRealContainingOneof() != null) {
                    in = new LinkedHashMap<>();
                    json.put(oneofName(field), in);
                }
                in.put(field.getName(), value);
            }
        }
        return json;
    }

    /// Returns the name of the object that contains the fields of a `oneof`, which is its
    /// capitalised name.
    private static String oneofName(FieldDescriptor field) {
        String name = field.getRealContainingOneof().getName();
        return Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }

    private void addAll(Map<String, Object> json, FieldDescriptor field, List<?> values) {
        if (!values.isEmpty()) {
            json.put(field.getName(), new MappedList<>(values, value -> element(field, value)));
        }
    }

    private Object element(FieldDescriptor field, Object value) {
        return switch (value) {
            case Message message -> object(message);
            case ByteString bytes -> Base64.getEncoder().encodeToString(bytes.toByteArray());
            case EnumValueDescriptor constant -> constant.getNumber();
            case Long id when hexIds && IDS.contains(field.getName()) -> Long.toHexString(id);
            case Number number -> unsigned(field, number);
            default -> value;
        };
    }

    /// Converts the value of an unsigned field, which is negative in Java if it is large.
    static Number unsigned(FieldDescriptor field, Number number) {
        return switch (field.getType()) {
            case UINT32 -> Integer.toUnsignedLong(number.intValue());
            case UINT64 -> new BigInteger(Long.toUnsignedString(number.longValue()));
            default -> number;
        };
    }
}
