package kv.integration.cluster;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;

/// Encodes random requests of any type, and mutates some of their fields in ways that decoders
/// treat differently. The same seed gives the same requests. Values come from small sets, so that
/// requests often concern the same keys, leases, users and roles.
final class RequestMutator {

    private static final int MAX_DEPTH = 6;
    private static final int FIELDS_PER_MUTATION = 14;
    private static final List<Integer> WIRE_TYPES = List.of(WireFormat.WIRETYPE_VARINT,
            WireFormat.WIRETYPE_FIXED64, WireFormat.WIRETYPE_LENGTH_DELIMITED,
            WireFormat.WIRETYPE_START_GROUP, WireFormat.WIRETYPE_FIXED32);
    private static final List<Long> ODD_NUMBERS =
            List.of(0L, -1L, 7L, 1L << 32, (1L << 32) + 1, Long.MAX_VALUE, Long.MIN_VALUE);
    private static final List<Integer> UNKNOWN_NUMBERS = List.of(14, 15, 100, (1 << 29) - 1);

    private enum Mutation {
        WRONG_WIRE_TYPE, UNKNOWN_FIELD, UNKNOWN_FIELD_TOO, REPEATED, MISSING, ODD_VALUE, PADDED_TAG
    }

    private final Random random;
    private Map<String, ?> fixedValues = Map.of();

    RequestMutator(long seed) {
        random = new Random(seed);
    }

    <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /// Encodes a request.
    ///
    /// @param values the usual texts and numbers of some fields, by name. A mutation only makes
    ///     such a text empty or undecodable, so a URL never names another address
    byte[] next(Descriptor type, Map<String, ?> values) throws IOException {
        fixedValues = values;
        return message(type, 0).toByteArray();
    }

    private ByteString message(Descriptor type, int depth) throws IOException {
        List<FieldDescriptor> fields = new ArrayList<>();
        type.getRealOneofs().forEach(oneof -> fields.add(oneOf(oneof.getFields())));
        for (FieldDescriptor field : type.getFields()) {
            if (field.getRealContainingOneof() == null) {
                fields.addAll(Collections.nCopies(count(field, depth), field));
            }
        }
        Collections.shuffle(fields, random);
        ByteString.Output bytes = ByteString.newOutput();
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        for (FieldDescriptor field : fields) {
            if (random.nextInt(FIELDS_PER_MUTATION + 2 * depth * depth) == 0) {
                writeMutated(out, field, depth);
            } else {
                write(out, field, depth);
            }
        }
        if (fields.isEmpty() && random.nextBoolean()) {
            writeAnyType(out, oneOf(UNKNOWN_NUMBERS));
        }
        out.flush();
        return bytes.toByteString();
    }

    private int count(FieldDescriptor field, int depth) {
        if (fixedValues.containsKey(field.getName())) {
            return depth == 0 || random.nextInt(8) == 0 ? 1 : 0;
        }
        if (field.isRepeated()) {
            return depth < MAX_DEPTH ? random.nextInt(3) : 0;
        }
        boolean optional = field.getJavaType() == FieldDescriptor.JavaType.BOOLEAN
                || List.of("range_end", "lease").contains(field.getName());
        return optional && random.nextInt(6) > 0 ? 0 : 1;
    }

    private void writeMutated(CodedOutputStream out, FieldDescriptor field, int depth)
            throws IOException {
        switch (oneOf(List.of(Mutation.values()))) {
            case WRONG_WIRE_TYPE -> writeAnyType(out, field.getNumber());
            case UNKNOWN_FIELD -> writeAnyType(out, oneOf(UNKNOWN_NUMBERS));
            case UNKNOWN_FIELD_TOO -> {
                write(out, field, depth);
                writeAnyType(out, oneOf(UNKNOWN_NUMBERS));
            }
            case REPEATED -> {
                write(out, field, depth);
                write(out, field.getRealContainingOneof() == null
                        ? field : oneOf(field.getRealContainingOneof().getFields()), depth);
            }
            case ODD_VALUE -> writeOdd(out, field);
            case PADDED_TAG -> {
                int tag = field.getNumber() << 3 | field.getLiteType().getWireType();
                out.writeRawByte(tag | 0x80);
                out.writeRawByte(tag >> 7);
                writeValue(out, field, depth);
            }
            default -> out.flush(); // the field is missing
        }
    }

    private void write(CodedOutputStream out, FieldDescriptor field, int depth) throws IOException {
        out.writeTag(field.getNumber(), field.getLiteType().getWireType());
        writeValue(out, field, depth);
    }

    private void writeValue(CodedOutputStream out, FieldDescriptor field, int depth)
            throws IOException {
        Object fixed = fixedValues.get(field.getName());
        switch (field.getJavaType()) {
            case MESSAGE -> out.writeBytesNoTag(message(field.getMessageType(), depth + 1));
            case BOOLEAN -> out.writeBoolNoTag(true);
            case ENUM -> out.writeEnumNoTag(oneOf(field.getEnumType().getValues()).getNumber());
            case STRING, BYTE_STRING ->
                    out.writeStringNoTag(fixed instanceof String given ? given : text(field));
            default ->
                    out.writeInt64NoTag(fixed instanceof Long given ? given : random.nextInt(1, 4));
        }
    }

    private String text(FieldDescriptor field) {
        if (field.getName().equals("range_end")) {
            return oneOf(List.of("\0", "\0", "c", "z"));
        }
        return oneOf(field.getJavaType() == FieldDescriptor.JavaType.STRING
                ? List.of("a", "b", "é") : List.of("a", "b", "c", "d", "e", "f"));
    }

    /// An extreme number, an unknown value of an enum, an empty field, or invalid UTF-8.
    private void writeOdd(CodedOutputStream out, FieldDescriptor field) throws IOException {
        if (field.getLiteType().getWireType() == WireFormat.WIRETYPE_VARINT) {
            out.writeInt64(field.getNumber(), oneOf(ODD_NUMBERS));
        } else {
            out.writeBytes(
                    field.getNumber(), ByteString.fromHex(oneOf(List.of("", "ff", "eda080"))));
        }
    }

    private void writeAnyType(CodedOutputStream out, int number) throws IOException {
        int wireType = oneOf(WIRE_TYPES);
        out.writeTag(number, wireType);
        switch (wireType) {
            case WireFormat.WIRETYPE_VARINT -> out.writeInt64NoTag(oneOf(ODD_NUMBERS));
            case WireFormat.WIRETYPE_FIXED64 -> out.writeFixed64NoTag(1);
            case WireFormat.WIRETYPE_FIXED32 -> out.writeFixed32NoTag(1);
            case WireFormat.WIRETYPE_START_GROUP -> {
                writeAnyType(out, 1);
                out.writeTag(number, WireFormat.WIRETYPE_END_GROUP);
            }
            default -> out.writeBytesNoTag(ByteString.EMPTY);
        }
    }
}
