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
import kv.api.method.ElementLimit;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.service.EncodedMessage;
import kv.api.spi.memory.MemoryBudget;

/// Encodes and decodes messages. A response is a [MessageLite] or an [EncodedMessage].
final class Messages {

    private Messages() {
    }

    /// Decodes a request. Its byte fields are slices of `bytes`, so the array must not be used
    /// elsewhere.
    ///
    /// @throws KvException `Internal`, with the text of etcd's gRPC library, or the refusal of
    ///     [FieldLimits]
    static <M extends MessageLite> M decode(Parser<M> parser, byte[] bytes) {
        try {
            return bytes.length > FieldLimits.SAFE_BYTES
                    ? parseLarge(parser, bytes) : parse(parser, bytes);
        } catch (IOException e) {
            String detail = e.getMessage().contains("UTF-8")
                    ? "string field contains invalid UTF-8"
                    : "proto: cannot parse invalid wire-format data";
            throw new KvException(
                    StatusCode.INTERNAL, "grpc: error unmarshalling request: " + detail);
        }
    }

    /// [FieldLimits] needs protobuf's descriptors, which take long to load. So a request that
    /// cannot have too many elements is first decoded without its unknown fields. If the result
    /// has the size of the request, there were none.
    @SuppressWarnings("unchecked") // all requests are generated messages
    private static <M extends MessageLite> M parseLarge(Parser<M> parser, byte[] bytes)
            throws IOException {
        Parser<Message> messages = (Parser<Message>) parser;
        if (bytes.length <= ElementLimit.MAX_ELEMENTS || parser == PutRequest.parser()) {
            Message known = parse(DiscardUnknownFieldsParser.wrap(messages), bytes);
            if (known.getSerializedSize() == bytes.length) {
                return (M) known;
            }
        }
        FieldLimits.check(messages.parseFrom(new byte[0]), bytes);
        return parse(parser, bytes);
    }

    private static <M extends MessageLite> M parse(Parser<M> parser, byte[] bytes)
            throws InvalidProtocolBufferException {
        CodedInputStream in = UnsafeByteOperations.unsafeWrap(bytes).newCodedInput();
        in.enableAliasing(true);
        in.setRecursionLimit(FieldLimits.MAX_DEPTH);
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
