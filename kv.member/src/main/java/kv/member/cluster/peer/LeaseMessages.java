package kv.member.cluster.peer;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.UnknownFieldSet;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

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
        List<ByteString> parts =
                UnknownFieldSet.parseFrom(wrapped).getField(FIELD).getLengthDelimitedList();
        // A repeated message is merged. Joining has that effect if each part is complete.
        for (ByteString part : parts) {
            UnknownFieldSet.parseFrom(part);
        }
        return ByteString.copyFrom(parts).toByteArray();
    }
}
