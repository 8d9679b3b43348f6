package kv.harness;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.ClientInterceptors;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Iterator;
import java.util.concurrent.TimeUnit;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.PutResponse;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;

/// Calls gRPC methods by name, with a client that is independent of kvd.
public final class RpcClient implements AutoCloseable {

    private static final long DEADLINE_SECONDS = 30L * Await.TIMEOUT_FACTOR;
    private static final int MAX_MESSAGE_BYTES = 256 << 20;

    private final ManagedChannel channel;
    private final long deadlineSeconds;

    /// Creates a client, which connects with its first call.
    public RpcClient(URI server) {
        this(server, DEADLINE_SECONDS);
    }

    /// Creates a client whose calls have this time limit in seconds.
    public RpcClient(URI server, long deadlineSeconds) {
        this(channel(server).usePlaintext().build(), deadlineSeconds);
    }

    /// Creates a client that owns this channel.
    public RpcClient(ManagedChannel channel, long deadlineSeconds) {
        this.channel = channel;
        this.deadlineSeconds = deadlineSeconds;
    }

    /// Creates a client that uses TLS and trusts one certificate.
    static RpcClient secure(URI server, PemCertificate trusted) {
        try {
            return new RpcClient(channel(server).sslContext(GrpcSslContexts.forClient()
                    .trustManager(trusted.file().toFile()).build()).build(), DEADLINE_SECONDS);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static NettyChannelBuilder channel(URI server) {
        return NettyChannelBuilder.forAddress(server.getHost(), server.getPort())
                .maxInboundMessageSize(MAX_MESSAGE_BYTES);
    }

    /// Puts a key, and returns the revision.
    public long put(String key, String value) {
        return put(key, value.getBytes(StandardCharsets.UTF_8));
    }

    /// Puts a key, and returns the revision.
    public long put(String key, byte[] value) {
        return unary("etcdserverpb.KV/Put", PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key)).setValue(ByteString.copyFrom(value)).build(),
                PutResponse.getDefaultInstance()).getHeader().getRevision();
    }

    /// Returns the value of a key that exists.
    public String get(String key) {
        return range(RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key))).getKvs(0)
                .getValue().toStringUtf8();
    }

    /// Reads keys.
    public RangeResponse range(RangeRequest.Builder request) {
        return unary("etcdserverpb.KV/Range", request.build(), RangeResponse.getDefaultInstance());
    }

    /// A builder for a range request that covers all keys.
    public static RangeRequest.Builder allKeys() {
        ByteString zero = ByteString.copyFrom(new byte[1]);
        return RangeRequest.newBuilder().setKey(zero).setRangeEnd(zero);
    }

    /// Calls a unary gRPC method, and waits for its response.
    ///
    /// @param method the method's name in the form `package.Service/Method`
    /// @param like a message of the response type
    public <M extends Message> M unary(String method, Message request, M like) {
        return ClientCalls.blockingUnaryCall(channel,
                RpcClient.<Message, M>descriptor(method, MethodType.UNARY, like),
                options(), request);
    }

    /// Makes a server-streaming call as a user, and returns a blocking iterator over the responses.
    ///
    /// @param token the user's token; empty for none
    /// @param limit the time limit of the whole call
    public <M extends Message> Iterator<M> serverStreaming(
            String method, Message request, M like, String token, Duration limit) {
        Metadata headers = new Metadata();
        if (!token.isEmpty()) {
            headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), token);
        }
        return ClientCalls.blockingServerStreamingCall(ClientInterceptors.intercept(
                        channel, MetadataUtils.newAttachHeadersInterceptor(headers)),
                RpcClient.<Message, M>descriptor(method, MethodType.SERVER_STREAMING, like),
                CallOptions.DEFAULT.withDeadlineAfter(limit), request);
    }

    /// Opens a bidirectional stream without a deadline.
    ///
    /// @param answers receives responses on gRPC's threads
    public <Q extends Message, M extends Message> StreamObserver<Q> stream(
            String method, StreamObserver<M> answers, M like) {
        return ClientCalls.asyncBidiStreamingCall(channel.newCall(
                RpcClient.<Q, M>descriptor(method, MethodType.BIDI_STREAMING, like),
                CallOptions.DEFAULT), answers);
    }

    /// Retries a failed connection immediately, without the usual delay.
    ///
    /// @return whether the client is connected already
    public boolean connectNow() {
        channel.resetConnectBackoff();
        return channel.getState(true) == ConnectivityState.READY;
    }

    private CallOptions options() {
        return CallOptions.DEFAULT.withDeadlineAfter(deadlineSeconds, TimeUnit.SECONDS);
    }

    private static <Q extends Message, M extends Message> MethodDescriptor<Q, M> descriptor(
            String method, MethodType type, M like) {
        return MethodDescriptor.<Q, M>newBuilder()
                .setFullMethodName(method)
                .setType(type)
                .setRequestMarshaller(new ProtobufMarshaller<>(null))
                .setResponseMarshaller(new ProtobufMarshaller<>(like))
                .build();
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }

    private record ProtobufMarshaller<M extends Message>(M prototype)
            implements MethodDescriptor.Marshaller<M> {

        @Override
        public InputStream stream(M message) {
            return new ByteArrayInputStream(message.toByteArray());
        }

        @Override
        @SuppressWarnings("unchecked")
        public M parse(InputStream bytes) {
            try {
                return (M) prototype.newBuilderForType().mergeFrom(bytes).build();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
