package kv.bench.pods;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.grpc.Drainable;
import io.grpc.MethodDescriptor;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import kv.api.pb.etcdserverpb.CompactionResponse;
import kv.api.pb.etcdserverpb.DefragmentResponse;
import kv.api.pb.etcdserverpb.HashKVResponse;
import kv.api.pb.etcdserverpb.MemberAddResponse;
import kv.api.pb.etcdserverpb.MemberRemoveResponse;
import kv.api.pb.etcdserverpb.TxnResponse;

/// The descriptors of the gRPC methods that the pod load calls.
public final class GrpcMethods {

    static final MethodDescriptor<MessageLite, TxnResponse> TXN =
            unary("KV/Txn", TxnResponse::parseFrom);
    static final MethodDescriptor<MessageLite, ValueSkippingParser.Page> RANGE =
            unary("KV/Range", ValueSkippingParser::parsePage);
    static final MethodDescriptor<MessageLite, CompactionResponse> COMPACT =
            unary("KV/Compact", CompactionResponse::parseFrom);
    static final MethodDescriptor<MessageLite, MemberAddResponse> MEMBER_ADD =
            unary("Cluster/MemberAdd", MemberAddResponse::parseFrom);
    static final MethodDescriptor<MessageLite, MemberRemoveResponse> MEMBER_REMOVE =
            unary("Cluster/MemberRemove", MemberRemoveResponse::parseFrom);
    static final MethodDescriptor<MessageLite, ValueSkippingParser.Changes> WATCH =
            unary("Watch/Watch", ValueSkippingParser::parseChanges).toBuilder()
                    .setType(MethodDescriptor.MethodType.BIDI_STREAMING).build();
    static final MethodDescriptor<MessageLite, HashKVResponse> HASH_KV =
            unary("Maintenance/HashKV", HashKVResponse::parseFrom);
    static final MethodDescriptor<MessageLite, DefragmentResponse> DEFRAGMENT =
            unary("Maintenance/Defragment", DefragmentResponse::parseFrom);
    static final MethodDescriptor<MessageLite, Integer> SNAPSHOT =
            unary("Maintenance/Snapshot", ValueSkippingParser::countBytes).toBuilder()
                    .setType(MethodDescriptor.MethodType.SERVER_STREAMING).build();

    /// Size of the parser's buffer. It is small, because only bytes beyond the buffer can be
    /// skipped without a copy.
    private static final int BUFFER_BYTES = 256;

    private GrpcMethods() {
    }

    /// A method such as `KV/Range`, whose response is not parsed. The result is its size in bytes.
    public static MethodDescriptor<MessageLite, Integer> unparsed(String name) {
        return unary(name, ValueSkippingParser::countBytes);
    }

    /// A method of any kind and package, such as `v3lockpb.Lock/Lock`, whose responses are parsed.
    public static <R> MethodDescriptor<MessageLite, R> parsed(String fullName, Parser<R> parser) {
        return GrpcMethods.<R>unary("", parser::parseFrom).toBuilder().setFullMethodName(fullName)
                .setType(MethodDescriptor.MethodType.UNKNOWN).build();
    }

    private static <R> MethodDescriptor<MessageLite, R> unary(String name,
            ValueSkippingParser.Reader<R> reader) {
        return MethodDescriptor
                .newBuilder(new RequestMarshaller(), new ResponseMarshaller<>(reader))
                .setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName("etcdserverpb." + name).build();
    }

    private record RequestMarshaller() implements MethodDescriptor.Marshaller<MessageLite> {

        @Override
        public InputStream stream(MessageLite request) {
            return new DrainableRequest(request.toByteArray());
        }

        @Override
        public MessageLite parse(InputStream stream) {
            throw new UnsupportedOperationException("a client receives no request");
        }
    }

    private record ResponseMarshaller<R>(ValueSkippingParser.Reader<R> reader)
            implements MethodDescriptor.Marshaller<R> {

        @Override
        public InputStream stream(R response) {
            throw new UnsupportedOperationException("a client sends no response");
        }

        @Override
        public R parse(InputStream stream) {
            try {
                return reader.read(CodedInputStream.newInstance(stream, BUFFER_BYTES));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /// An encoded request that gRPC can drain directly, which saves a buffer and a copy.
    private static final class DrainableRequest extends ByteArrayInputStream implements Drainable {

        DrainableRequest(byte[] bytes) {
            super(bytes);
        }

        @Override
        public int drainTo(OutputStream target) throws IOException {
            target.write(buf, pos, available());
            return (int) skip(available());
        }
    }
}
