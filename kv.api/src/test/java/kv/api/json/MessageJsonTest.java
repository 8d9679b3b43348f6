package kv.api.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import java.math.BigInteger;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import kv.api.method.Method;
import kv.api.method.Methods;
import org.junit.jupiter.api.Test;

/// Compares random responses of every method with a tree that is built by reflection alone, and
/// printed by Gson. So a field that is added to a message cannot be forgotten.
class MessageJsonTest {

    private static final int MAX_DEPTH = 5;

    private final Random random = new Random(Long.getLong("kvd.seed", 1));

    @Test
    void writesEveryResponseInEveryForm() throws InvalidProtocolBufferException {
        for (Method<?, ?, ?> method : Methods.ALL) {
            Message empty = (Message) method.responses().parseFrom(ByteString.EMPTY);
            for (int i = 0; i < 30; i++) {
                check(filled(empty.newBuilderForType(), 0));
            }
        }
    }

    private static void check(Message message) {
        for (MessageJson form : MessageJson.values()) {
            JsonOutput json = JsonOutput.of(0);
            form.write(json, message);
            assertEquals(tree(form, message).toString(), new String(json.take(), UTF_8));
        }
    }

    private Message filled(Message.Builder message, int depth) {
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            for (int left = depth < MAX_DEPTH ? random.nextInt(4) : 0; left > 0; left--) {
                Object value = randomValue(message, field, depth);
                if (field.isRepeated()) {
                    message.addRepeatedField(field, value);
                } else {
                    message.setField(field, value);
                }
            }
        }
        return message.build();
    }

    private Object randomValue(Message.Builder message, FieldDescriptor field, int depth) {
        return switch (field.getJavaType()) {
            case MESSAGE -> filled(message.newBuilderForField(field), depth + 1);
            case LONG -> Long.valueOf(random.nextLong() >> random.nextInt(Long.SIZE));
            case INT -> Integer.valueOf(random.nextInt());
            case BOOLEAN -> Boolean.valueOf(random.nextBoolean());
            case ENUM -> field.getEnumType().findValueByNumberCreatingIfUnknown(random.nextInt(4));
            case STRING -> new String(JsonOutputTest.randomText(random).getBytes(UTF_8), UTF_8);
            default -> ByteString.copyFromUtf8(JsonOutputTest.randomText(random));
        };
    }

    private static JsonObject tree(MessageJson form, Message message) {
        var object = new JsonObject();
        message.getAllFields().forEach((field, value) -> {
            JsonObject parent = object;
            if (form != MessageJson.GATEWAY && field.getContainingOneof() != null) {
                String name = field.getContainingOneof().getName();
                parent = new JsonObject();
                object.add(name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1),
                        parent);
            }
            parent.add(field.getName(), tree(form, field, value));
        });
        return object;
    }

    private static JsonElement tree(MessageJson form, FieldDescriptor field, Object value) {
        return switch (value) {
            case List<?> list -> {
                var array = new JsonArray();
                list.forEach(element -> array.add(tree(form, field, element)));
                yield array;
            }
            case Message message -> tree(form, message);
            case ByteString bytes ->
                    new JsonPrimitive(Base64.getEncoder().encodeToString(bytes.toByteArray()));
            case EnumValueDescriptor constant -> form == MessageJson.GATEWAY
                    && field.getEnumType().getValues().contains(constant)
                    ? new JsonPrimitive(constant.getName())
                    : new JsonPrimitive(constant.getNumber());
            case Long number -> number(form, field, number);
            case Integer number -> new JsonPrimitive(field.getType() == FieldDescriptor.Type.UINT32
                    ? Integer.toUnsignedLong(number) : number);
            case Boolean flag -> new JsonPrimitive(flag);
            default -> new JsonPrimitive((String) value);
        };
    }

    private static JsonElement number(MessageJson form, FieldDescriptor field, long number) {
        boolean unsigned = field.getType() == FieldDescriptor.Type.UINT64;
        String digits = unsigned ? Long.toUnsignedString(number) : Long.toString(number);
        if (form == MessageJson.ETCDCTL_HEX && unsigned
                && Set.of("cluster_id", "member_id", "ID").contains(field.getName())) {
            return new JsonPrimitive(Long.toHexString(number));
        }
        return form == MessageJson.GATEWAY
                ? new JsonPrimitive(digits) : new JsonPrimitive(new BigInteger(digits));
    }
}
