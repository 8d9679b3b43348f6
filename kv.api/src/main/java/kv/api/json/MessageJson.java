package kv.api.json;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Message;
import java.util.List;
import kv.api.pb.etcdserverpb.ResponseHeader;
import kv.api.pb.mvccpb.Event;
import kv.api.pb.mvccpb.KeyValue;

/// etcd's forms of messages in JSON. All have the fields that are set, with the names and in the
/// order of the `.proto` files, and bytes as base64. Protobuf's own JSON format has other names.
///
/// Pairs, events and headers fill the long responses, so they are written without reflection.
public enum MessageJson {

    /// 64-bit integers are strings, and enum values are names.
    GATEWAY,
    /// Integers and enum values are numbers. The field of a `oneof` is in an object of its own.
    ETCDCTL,
    /// Like [#ETCDCTL], but ids are strings in hexadecimal.
    ETCDCTL_HEX;

    /// Writes a message as an object.
    public void write(JsonOutput json, Message message) {
        writeFields(json.beginObject(), message);
        json.endObject();
    }

    /// Writes the fields of a message into an open object.
    public void writeFields(JsonOutput json, Message message) {
        if (message instanceof KeyValue pair) {
            writePair(json, pair);
        } else if (message instanceof Event event) {
            writeEvent(json, event);
        } else if (message instanceof ResponseHeader header) {
            writeHeader(json, header);
        } else {
            for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
                writeField(json, message, field);
            }
        }
    }

    private void writePair(JsonOutput json, KeyValue pair) {
        writeUnlessEmpty(json, "key", pair.getKey());
        writeUnlessZero(json, "create_revision", pair.getCreateRevision());
        writeUnlessZero(json, "mod_revision", pair.getModRevision());
        writeUnlessZero(json, "version", pair.getVersion());
        writeUnlessEmpty(json, "value", pair.getValue());
        writeUnlessZero(json, "lease", pair.getLease());
    }

    private void writeEvent(JsonOutput json, Event event) {
        if (event.getTypeValue() != 0) {
            writeConstant(json.name("type"), Event.EventType.getDescriptor()
                    .findValueByNumberCreatingIfUnknown(event.getTypeValue()));
        }
        if (event.hasKv()) {
            write(json.name("kv"), event.getKv());
        }
        if (event.hasPrevKv()) {
            write(json.name("prev_kv"), event.getPrevKv());
        }
    }

    private void writeHeader(JsonOutput json, ResponseHeader header) {
        if (header.getClusterId() != 0) {
            writeId(json.name("cluster_id"), header.getClusterId());
        }
        if (header.getMemberId() != 0) {
            writeId(json.name("member_id"), header.getMemberId());
        }
        writeUnlessZero(json, "revision", header.getRevision());
        if (header.getRaftTerm() != 0) {
            writeUnsigned(json.name("raft_term"), header.getRaftTerm());
        }
    }

    private static void writeUnlessEmpty(JsonOutput json, String name, ByteString bytes) {
        if (!bytes.isEmpty()) {
            json.name(name).base64(bytes);
        }
    }

    private void writeUnlessZero(JsonOutput json, String name, long number) {
        if (number != 0) {
            writeSigned(json.name(name), number);
        }
    }

    private void writeField(JsonOutput json, Message message, FieldDescriptor field) {
        if (field.isRepeated()) {
            List<?> elements = (List<?>) message.getField(field);
            if (!elements.isEmpty()) {
                json.name(field.getName()).beginArray();
                elements.forEach(element -> writeValue(json, field, element));
                json.endArray();
            }
        } else if (message.hasField(field)) {
            OneofDescriptor choice = this == GATEWAY ? null : field.getRealContainingOneof();
            if (choice != null) {
                json.name(capitalized(choice.getName())).beginObject();
            }
            writeValue(json.name(field.getName()), field, message.getField(field));
            if (choice != null) {
                json.endObject();
            }
        }
    }

    private static String capitalized(String name) {
        return Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }

    /// Writes the value of a field, or one element of a repeated field.
    public void writeValue(JsonOutput json, FieldDescriptor field, Object value) {
        switch (field.getType()) {
            case MESSAGE -> write(json, (Message) value);
            case BYTES -> json.base64((ByteString) value);
            case STRING -> json.value((String) value);
            case BOOL -> json.value((boolean) value);
            case ENUM -> writeConstant(json, (EnumValueDescriptor) value);
            case INT32 -> json.value((int) value);
            case UINT32 -> json.value(Integer.toUnsignedLong((int) value));
            case INT64, UINT64 -> writeLong(json, field, (long) value);
            default -> throw new IllegalArgumentException("etcd has no field of this type");
        }
    }

    private void writeConstant(JsonOutput json, EnumValueDescriptor constant) {
        boolean known = constant.getIndex() >= 0;
        if (this == GATEWAY && known) {
            json.value(constant.getName());
        } else {
            json.value(constant.getNumber());
        }
    }

    private void writeLong(JsonOutput json, FieldDescriptor field, long number) {
        if (field.getType() == FieldDescriptor.Type.INT64) {
            writeSigned(json, number);
        } else if (field.getName().equals("ID")) {
            writeId(json, number);
        } else {
            writeUnsigned(json, number);
        }
    }

    private void writeId(JsonOutput json, long id) {
        if (this == ETCDCTL_HEX) {
            json.value(Long.toHexString(id));
        } else {
            writeUnsigned(json, id);
        }
    }

    private void writeUnsigned(JsonOutput json, long number) {
        if (number >= 0) {
            writeSigned(json, number);
        } else if (this == GATEWAY) {
            json.value(Long.toUnsignedString(number));
        } else {
            json.literal(Long.toUnsignedString(number));
        }
    }

    private void writeSigned(JsonOutput json, long number) {
        if (this == GATEWAY) {
            json.quoted(number);
        } else {
            json.value(number);
        }
    }
}
