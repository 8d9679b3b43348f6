package kv.client.values;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Converts messages of Kubernetes to maps, lists, texts and numbers, in the shape that `kubectl`
/// shows. Fields that are missing in the descriptors are named by their numbers. Stateless.
final class KubernetesFields {

    private static final int MAX_DEPTH = 20;
    /// The end of the year 9999, in seconds since 1970.
    private static final long MAX_EPOCH_SECONDS = 253_402_300_799L;
    /// Message fields that Kubernetes' JSON inlines into their parent.
    private static final Set<String> INLINED_FIELDS = Set.of("volumeSource",
            "persistentVolumeSource", "localObjectReference", "handler", "ephemeralContainerCommon",
            "ingressRuleValue", "rule", "ruleWithOperations", "deviceConfiguration");

    private KubernetesFields() {
    }

    /// Converts the fields of a message. Empty texts and [UnsetFields] are omitted, because
    /// Kubernetes also stores fields that were never set.
    static Map<String, Object> of(Message message) {
        var fields = new TreeMap<String, Object>();
        message.getAllFields().forEach((field, value) -> {
            if (value instanceof Message inner && INLINED_FIELDS.contains(field.getName())) {
                fields.putAll(of(inner));
            } else if (!UnsetFields.isUnset(field, value)) {
                fields.put(field.getName(), field.isMapField() ? map(value) : value(value));
            }
        });
        fields.values().removeIf(""::equals);
        message.getUnknownFields().asMap().forEach(
                (number, field) -> fields.put("field" + number, convertUnknown(field, 1)));
        return fields;
    }

    private static Map<String, Object> map(Object entries) {
        var map = new LinkedHashMap<String, Object>();
        for (Object entry : (List<?>) entries) {
            map.put(field((Message) entry, 1).toString(), value(field((Message) entry, 2)));
        }
        return map;
    }

    private static Object value(Object value) {
        return switch (value) {
            case List<?> list -> list.stream().map(KubernetesFields::value).toList();
            case Message message -> message(message);
            case ByteString bytes -> Base64.getEncoder().encodeToString(bytes.toByteArray());
            default -> value;
        };
    }

    /// Converts a nested message. Some types, such as `Time` and `Quantity`, become a single value.
    private static Object message(Message message) {
        return switch (message.getDescriptorForType().getName()) {
            case "Time", "MicroTime" -> message.getAllFields().isEmpty() ? ""
                    : time((long) field(message, 1), (int) field(message, 2));
            case "Quantity" -> field(message, 1);
            case "IntOrString" -> field(message, (long) field(message, 1) == 0 ? 2 : 3);
            case "FieldsV1", "RawExtension", "JSON" -> ValueForms.parsed(
                    (ByteString) field(message, 1)).map(ValueForms::plain)
                    .orElseGet(() -> convertUnknown((ByteString) field(message, 1), 1));
            default -> of(message);
        };
    }

    /// Formats a timestamp; empty if it is outside the years 1970 to 9999.
    private static String time(long seconds, int nanos) {
        return seconds < 0 || seconds > MAX_EPOCH_SECONDS ? ""
                : Instant.ofEpochSecond(seconds, nanos).toString();
    }

    private static Object field(Message message, int number) {
        FieldDescriptor field = message.getDescriptorForType().findFieldByNumber(number);
        return message.getField(field);
    }

    /// Converts a field without a known name. A field that occurs several times becomes a list.
    private static Object convertUnknown(Field field, int depth) {
        List<Object> values = new ArrayList<>();
        values.addAll(field.getVarintList());
        values.addAll(field.getFixed32List());
        values.addAll(field.getFixed64List());
        field.getLengthDelimitedList().forEach(bytes -> values.add(convertUnknown(bytes, depth)));
        return values.size() == 1 ? values.getFirst() : values;
    }

    /// Protobuf's wire format does not say whether bytes are text or a message. Text is tried
    /// first, because a message rarely consists of printable characters.
    private static Object convertUnknown(ByteString bytes, int depth) {
        if (ValueForms.isPrintable(bytes)) {
            return bytes.toStringUtf8();
        }
        try {
            UnknownFieldSet fields = UnknownFieldSet.parseFrom(bytes);
            if (depth < MAX_DEPTH && !fields.asMap().isEmpty()) {
                var message = new LinkedHashMap<String, Object>();
                fields.asMap().forEach((number, field) ->
                        message.put("field" + number, convertUnknown(field, depth + 1)));
                return message;
            }
        } catch (InvalidProtocolBufferException e) {
            // The bytes are neither text nor a message.
        }
        return "(" + bytes.size() + " bytes)";
    }
}
