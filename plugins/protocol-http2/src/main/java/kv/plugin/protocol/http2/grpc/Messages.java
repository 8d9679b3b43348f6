package kv.plugin.protocol.http2.grpc;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.service.EncodedMessage;
import kv.api.spi.memory.MemoryBudget;

/// Encodes and decodes messages. A response is a [MessageLite] or an [EncodedMessage].
final class Messages {

    /// Nesting limit of messages: 128 nested transactions and the operations of the innermost one.
    /// The log nests them one level deeper.
    private static final int MAX_DEPTH = 260;

    private Messages() {
    }

    /// Decodes a request. Its byte fields are slices of `bytes`, so the array must not be used
    /// elsewhere.
    ///
    /// @throws KvException `Internal`, with the text of etcd's gRPC library, or the refusal of
    ///     [UnknownFieldLimit]
    static <M extends MessageLite> M decode(Parser<M> parser, byte[] bytes) {
        try {
            return UnknownFieldLimit.canBeExceededBy(bytes)
                    ? parseLarge(parser, bytes) : parse(parser, bytes);
        } catch (IOException e) {
            String detail = e.getMessage().contains("UTF-8")
                    ? "string field contains invalid UTF-8"
                    : "proto: cannot parse invalid wire-format data";
            throw new KvException(
                    StatusCode.INTERNAL, "grpc: error unmarshalling request: " + detail);
        }
    }

    /// Skips unknown fields at first. If the result has the size of the request, there were none.
    @SuppressWarnings("unchecked") // all requests are generated messages
    private static <M extends MessageLite> M parseLarge(Parser<M> parser, byte[] bytes)
            throws IOException {
        Message known = parse(DiscardUnknownFieldsParser.wrap((Parser<Message>) parser), bytes);
        if (known.getSerializedSize() == bytes.length) {
            return (M) known;
        }
        UnknownFieldLimit.check(known.getDescriptorForType(), bytes);
        return parse(parser, bytes);
    }

    private static <M extends MessageLite> M parse(Parser<M> parser, byte[] bytes)
            throws InvalidProtocolBufferException {
        CodedInputStream in = UnsafeByteOperations.unsafeWrap(bytes).newCodedInput();
        in.enableAliasing(true);
        in.setRecursionLimit(MAX_DEPTH);
        M message = parser.parseFrom(in);
        in.checkLastTagWas(0);
        return message;
    }

    /// Length of the encoded message in bytes.
    static int sizeBytes(Object message) {
        return message instanceof EncodedMessage<?> ready
                ? ready.sizeBytes() : ((MessageLite) message).getSerializedSize();
    }

    static void write(Object message, OutputStream out) {
        try {
            if (message instanceof EncodedMessage<?> ready) {
                ready.writeTo(out);
            } else if (sizeBytes(message) > MemoryBudget.FREE_BYTES) {
                ((MessageLite) message).writeTo(out); // without a copy of the whole message
            } else {
                out.write(((MessageLite) message).toByteArray());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
