package kv.integration.memory;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import kv.api.pb.etcdserverpb.AuthenticateRequest;
import kv.api.pb.etcdserverpb.AuthenticateResponse;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.WatchCreateRequest;
import kv.api.pb.etcdserverpb.WatchRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.harness.Await;
import kv.harness.RpcClient;

/// A tenant's gRPC client, which connects from the tenant's own loopback address.
final class TenantClient implements AutoCloseable {

    static final String PASSWORD = "secret";

    private static final int TIMEOUT_SECONDS = 30 * Await.TIMEOUT_FACTOR;
    /// The start of an HTTP/2 connection, with empty settings.
    private static final byte[] PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0"
            .getBytes(StandardCharsets.US_ASCII);

    private final URI member;
    private final InetSocketAddress source;
    private final String prefix;
    private final RpcClient rpc;
    private final List<Socket> idleSockets = new ArrayList<>();

    TenantClient(URI member, String user, String address) {
        this.member = member;
        this.source = new InetSocketAddress(address, 0);
        this.prefix = "/" + user + "/";
        var headers = new Metadata();
        rpc = new RpcClient(NettyChannelBuilder.forAddress(member.getHost(), member.getPort())
                .localSocketPicker(new NettyChannelBuilder.LocalSocketPicker() {
                    @Override
                    public SocketAddress createSocketAddress(SocketAddress to, Attributes unused) {
                        return source;
                    }
                })
                .intercept(MetadataUtils.newAttachHeadersInterceptor(headers)).disableRetry()
                .maxInboundMessageSize(Integer.MAX_VALUE).usePlaintext().build(), TIMEOUT_SECONDS);
        AuthenticateResponse login = rpc.unary("etcdserverpb.Auth/Authenticate",
                AuthenticateRequest.newBuilder().setName(user).setPassword(PASSWORD).build(),
                AuthenticateResponse.getDefaultInstance());
        headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), login.getToken());
    }

    /// Puts a value that cannot be compressed.
    void put(String name, int valueBytes) {
        byte[] value = new byte[valueBytes];
        new Random().nextBytes(value);
        rpc.put(prefix + name, value);
    }

    void readAllKeys() {
        rpc.range(RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(prefix))
                .setRangeEnd(ByteString.copyFromUtf8(prefix + "~")));
    }

    void grantLease() {
        rpc.unary("etcdserverpb.Lease/LeaseGrant",
                LeaseGrantRequest.newBuilder().setTTL(86_400).build(), Empty.getDefaultInstance());
    }

    /// Opens a further connection, which stays idle.
    ///
    /// @return false if the member has closed the connection
    boolean connectIdle() throws IOException {
        var socket = new Socket(member.getHost(), member.getPort(), source.getAddress(), 0);
        idleSockets.add(socket);
        socket.setSoTimeout(1000 * TIMEOUT_SECONDS);
        try {
            socket.getOutputStream().write(PREFACE);
            return socket.getInputStream().read() >= 0;
        } catch (SocketException reset) {
            return false;
        }
    }

    Watch openWatch() {
        return new Watch();
    }

    @Override
    public void close() throws IOException {
        rpc.close();
        for (Socket socket : idleSockets) {
            socket.close();
        }
    }

    /// A watch stream. The end of the stream is returned like the cancellation of a watcher.
    final class Watch implements StreamObserver<WatchResponse> {

        private final BlockingQueue<WatchResponse> responses = new LinkedBlockingQueue<>();
        private final StreamObserver<WatchRequest> requests =
                rpc.stream("etcdserverpb.Watch/Watch", this, WatchResponse.getDefaultInstance());

        /// Creates a watcher, and returns the reason of its refusal; empty if it was created.
        String create(String name) throws InterruptedException {
            requests.onNext(WatchRequest.newBuilder().setCreateRequest(WatchCreateRequest
                    .newBuilder().setKey(ByteString.copyFromUtf8(prefix + name))).build());
            return next().getCancelReason();
        }

        WatchResponse next() throws InterruptedException {
            WatchResponse response = responses.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
            assertNotNull(response, "the watch stream is silent");
            return response;
        }

        @Override
        public void onNext(WatchResponse response) {
            responses.add(response);
        }

        @Override
        public void onError(Throwable error) {
            onNext(WatchResponse.newBuilder().setCancelReason(error.toString()).build());
        }

        @Override
        public void onCompleted() {
            onError(new IllegalStateException("the stream has ended"));
        }
    }
}
