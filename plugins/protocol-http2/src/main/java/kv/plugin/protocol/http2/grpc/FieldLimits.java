package kv.plugin.protocol.http2.grpc;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.method.ElementLimit;

/// Limits the unknown fields and the list elements of a request before they are decoded. Protobuf
/// takes up to some hundred bytes for each, so one request of 2 MB could fill a small heap. An
/// instance is used for one request.
final class FieldLimits {

    static final int MAX_UNKNOWN_FIELDS = 4_096;
    /// Nesting limit of messages: 128 nested transactions and the operations of the innermost one.
    /// The log nests them one level deeper.
    static final int MAX_DEPTH = 260;
    /// A request up to this size exceeds no limit, because a field has at least two bytes.
    static final int SAFE_BYTES = 2 * MAX_UNKNOWN_FIELDS;

    private final CodedInputStream in;
    private final ElementLimit elements;
    private int unknownCount;

    private FieldLimits(Message type, byte[] request) {
        in = CodedInputStream.newInstance(request);
        elements = new ElementLimit(type.getClass());
    }

    /// @param type any message of the request's type
    /// @throws KvException if the request exceeds a limit
    /// @throws IOException if it is malformed
    static void check(Message type, byte[] request) throws IOException {
        new FieldLimits(type, request).visit(type.getDescriptorForType(), 0);
    }

    private void visit(Descriptor type, int depth) throws IOException {
        if (depth > MAX_DEPTH) {
            throw new InvalidProtocolBufferException("nested too deeply");
        }
        int groupDepth = 0;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            int wireType = WireFormat.getTagWireType(tag);
            FieldDescriptor field = groupDepth > 0
                    ? null : type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            if (wireType == WireFormat.WIRETYPE_END_GROUP) {
                groupDepth--;
            } else if (wireType == WireFormat.WIRETYPE_START_GROUP) {
                groupDepth++;
                countUnknown();
            } else if (field != null && wireType == field.getLiteType().getWireType()) {
                visitValue(field, tag, depth);
            } else if (field != null && field.isPackable()
                    && wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
                int packedBytes = in.readRawVarint32();
                in.skipRawBytes(packedBytes);
                elements.add(packedBytes);
            } else {
                countUnknown();
                in.skipField(tag);
            }
        }
    }

    private void visitValue(FieldDescriptor field, int tag, int depth) throws IOException {
        if (field.isRepeated()) {
            elements.add(1);
        }
        if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
            int outerLimit = in.pushLimit(in.readRawVarint32());
            visit(field.getMessageType(), depth + 1);
            in.popLimit(outerLimit);
        } else {
            in.skipField(tag);
        }
    }

    private void countUnknown() {
        if (++unknownCount > MAX_UNKNOWN_FIELDS) {
            throw new KvException(StatusCode.INVALID_ARGUMENT,
                    "kvd: the request has more than " + MAX_UNKNOWN_FIELDS + " unknown fields");
        }
    }
}
