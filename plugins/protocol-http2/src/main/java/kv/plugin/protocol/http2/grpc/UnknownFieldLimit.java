package kv.plugin.protocol.http2.grpc;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import kv.api.KvException;
import kv.api.StatusCode;

/// Limits the unknown fields of a request before they are decoded. Protobuf takes some hundred
/// bytes for each, so one request of 2 MB could fill a small heap. An instance is used for one
/// request.
final class UnknownFieldLimit {

    static final int MAX_FIELDS = 4_096;

    private static final int MIN_FIELD_BYTES = 2;

    private final CodedInputStream in;
    private int count;

    private UnknownFieldLimit(byte[] request) {
        in = CodedInputStream.newInstance(request);
    }

    static boolean canBeExceededBy(byte[] request) {
        return request.length > MAX_FIELDS * MIN_FIELD_BYTES;
    }

    /// @param request can be decoded as `type`, so its depth is limited
    /// @throws KvException if it has too many unknown fields
    static void check(Descriptor type, byte[] request) throws IOException {
        new UnknownFieldLimit(request).visit(type);
    }

    private void visit(Descriptor type) throws IOException {
        int groupDepth = 0;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            int wireType = WireFormat.getTagWireType(tag);
            FieldDescriptor field = groupDepth > 0
                    ? null : type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            if (wireType == WireFormat.WIRETYPE_END_GROUP) {
                groupDepth--;
            } else if (wireType == WireFormat.WIRETYPE_START_GROUP) {
                groupDepth++;
                countField();
            } else if (field == null || !accepts(field, wireType)) {
                countField();
                in.skipField(tag);
            } else if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                int outerLimit = in.pushLimit(in.readRawVarint32());
                visit(field.getMessageType());
                in.popLimit(outerLimit);
            } else {
                in.skipField(tag);
            }
        }
    }

    private static boolean accepts(FieldDescriptor field, int wireType) {
        return wireType == field.getLiteType().getWireType()
                || field.isPackable() && wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED;
    }

    private void countField() {
        if (++count > MAX_FIELDS) {
            throw new KvException(StatusCode.INVALID_ARGUMENT,
                    "kvd: the request has more than " + MAX_FIELDS + " unknown fields");
        }
    }
}
