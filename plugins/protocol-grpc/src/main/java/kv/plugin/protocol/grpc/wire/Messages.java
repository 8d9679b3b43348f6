package kv.plugin.protocol.grpc.wire;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;

/// Encodes and decodes messages for gRPC. Stateless.
public final class Messages {

    /// Nesting limit of messages: 128 nested transactions and the operations of the innermost one.
    /// The log nests them one level deeper.
    private static final int MAX_DEPTH = 260;

    private Messages() {
    }

    /// Creates gRPC's encoder and decoder for one message type. A message that cannot be decoded
    /// ends the call.
    ///
    /// @param <M> the message
    public static <M extends MessageLite> Marshaller<M> of(Parser<M> parser) {
        return new Marshaller<>() {
            @Override
            public InputStream stream(M message) {
                return new OutgoingStream(message);
            }

            @Override
            public M parse(InputStream stream) {
                try {
                    return decode(parser, read(stream));
                } catch (InvalidProtocolBufferException e) {
                    throw new StatusRuntimeException(undecodable(e));
                }
            }
        };
    }

    private static byte[] read(InputStream stream) {
        try {
            // The stream from gRPC knows its length, so this reads into one array of exactly that
            // size.
            byte[] bytes = new byte[stream.available()];
            int length = stream.readNBytes(bytes, 0, bytes.length);
            return length == bytes.length && stream.available() == 0
                    ? bytes
                    : join(bytes, length, stream.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] join(byte[] head, int headLength, byte[] tail) {
        byte[] whole = Arrays.copyOf(head, headLength + tail.length);
        System.arraycopy(tail, 0, whole, headLength, tail.length);
        return whole;
    }

    private static <M extends MessageLite> M decode(Parser<M> parser, byte[] bytes)
            throws InvalidProtocolBufferException {
        // The array is not used elsewhere, so byte fields can be slices of it.
        CodedInputStream in = UnsafeByteOperations.unsafeWrap(bytes).newCodedInput();
        in.enableAliasing(true);
        in.setRecursionLimit(MAX_DEPTH);
        M message = parser.parseFrom(in);
        in.checkLastTagWas(0);
        return message;
    }

    private static Status undecodable(InvalidProtocolBufferException reason) {
        String detail = reason.getMessage().contains("UTF-8")
                ? "string field contains invalid UTF-8"
                : "proto: cannot parse invalid wire-format data";
        return Status.INTERNAL.withDescription(
                "grpc: error unmarshalling response: " + detail);
    }
}
