package kv.member.cluster.peer;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.WireFormat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/// Encodes and decodes `leasepb.LeaseInternalRequest` and its response. Each has a single field,
/// which contains a message of the client API. Stateless.
public final class LeaseMessages {

    private static final int FIELD = 1;

    private LeaseMessages() {
    }

    /// Encodes a message as the only field.
    public static byte[] wrap(MessageLite message) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            CodedOutputStream out = CodedOutputStream.newInstance(bytes);
            out.writeMessage(FIELD, message);
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write to memory", e);
        }
        return bytes.toByteArray();
    }

    /// Returns the encoded inner message; empty if the field is missing.
    ///
    /// @throws InvalidProtocolBufferException if the bytes do not have this format
    public static byte[] unwrap(byte[] wrapped) throws InvalidProtocolBufferException {
        byte[] content = {};
        try {
            CodedInputStream in = CodedInputStream.newInstance(wrapped);
            int tag = in.readTag();
            while (tag != 0) {
                if (WireFormat.getTagFieldNumber(tag) == FIELD) {
                    content = in.readByteArray();
                } else {
                    in.skipField(tag);
                }
                tag = in.readTag();
            }
        } catch (InvalidProtocolBufferException e) {
            throw e;
        } catch (IOException e) {
            throw new InvalidProtocolBufferException(e);
        }
        return content;
    }
}
