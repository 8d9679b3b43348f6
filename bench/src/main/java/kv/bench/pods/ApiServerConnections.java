package kv.bench.pods;

import com.google.protobuf.MessageLite;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import kv.api.spi.client.ClientTls;

/// The gRPC connections of three simulated Kubernetes API servers to every member. All use one
/// event loop and BoringSSL. Thread-safe.
public final class ApiServerConnections implements AutoCloseable {

    static final int API_SERVER_COUNT = 3;
    static final int NO_MEMBER = -1;

    /// The size up to which Go's client grows its flow-control windows.
    private static final int WINDOW_BYTES = 16 << 20;
    private static final int TIMEOUT_SECONDS = 300;
    private static final int MAX_ATTEMPTS = 300;
    private static final int RETRY_DELAY_MS = 100;
    private static final Set<Status.Code> RETRYABLE_CODES = EnumSet.of(
            Status.Code.UNAVAILABLE, Status.Code.RESOURCE_EXHAUSTED, Status.Code.UNKNOWN);

    private final EventLoopGroup loop =
            new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
    private final List<ManagedChannel> channels = new ArrayList<>();
    private final int memberCount;
    private volatile int avoidedMember = NO_MEMBER;

    /// Connects in the background.
    public ApiServerConnections(List<String> endpoints, ClientTls tls) throws SSLException {
        memberCount = endpoints.size();
        SslContextBuilder builder = GrpcSslContexts.forClient();
        tls.authorities().ifPresent(file -> builder.trustManager(file.toFile()));
        tls.certificate().ifPresent(file -> builder.keyManager(file.toFile(), tls.key()
                .orElseThrow(() -> new IllegalArgumentException("--cert needs --key")).toFile()));
        SslContext context = builder.build();
        for (int i = 0; i < API_SERVER_COUNT * memberCount; i++) {
            channels.add(connect(endpoints.get(i % memberCount), context));
        }
    }

    private ManagedChannel connect(String endpoint, SslContext context) {
        if (!endpoint.matches("https?://.+:\\d+")) {
            throw new IllegalArgumentException(endpoint + " is not like https://HOST:PORT");
        }
        URI uri = URI.create(endpoint);
        NettyChannelBuilder channel = NettyChannelBuilder.forAddress(uri.getHost(), uri.getPort())
                .eventLoopGroup(loop).channelType(EpollSocketChannel.class)
                .proxyDetector(_ -> null).directExecutor().disableRetry()
                .flowControlWindow(WINDOW_BYTES).maxInboundMessageSize(Integer.MAX_VALUE);
        return (uri.getScheme().equals("https") ? channel.sslContext(context)
                : channel.usePlaintext()).build();
    }

    /// The thread of all connections.
    public ScheduledExecutorService loop() {
        return loop;
    }

    /// Makes [#pick(long)] skip the connections to a member. [#NO_MEMBER] allows all members again.
    void avoid(int member) {
        avoidedMember = member;
    }

    /// Makes broken connections reconnect at once, without their backoff.
    void reconnect() {
        channels.forEach(ManagedChannel::resetConnectBackoff);
    }

    /// Returns a connection to a member. If it is broken, it reconnects without its backoff.
    ManagedChannel channelTo(int member) {
        channels.get(member).resetConnectBackoff();
        return channels.get(member);
    }

    /// The connection for the watch of an API server. Each API server prefers a different member.
    ManagedChannel forWatch(int apiServer) {
        return pick(apiServer * memberCount + apiServer % memberCount);
    }

    /// Picks a connection round-robin by `number`. Skips broken connections and the avoided member.
    public ManagedChannel pick(long number) {
        for (int i = 0; i < channels.size(); i++) {
            int index = (int) ((number + i) % channels.size());
            if (index % memberCount != avoidedMember
                    && channels.get(index).getState(true) != ConnectivityState.TRANSIENT_FAILURE) {
                return channels.get(index);
            }
        }
        return channels.getFirst();
    }

    /// Starts a unary gRPC call, and returns the future of its response.
    static <R> CompletableFuture<R> call(
            ManagedChannel channel, MethodDescriptor<MessageLite, R> method, MessageLite request) {
        return call(channel, method, request, Duration.ofSeconds(TIMEOUT_SECONDS));
    }

    /// Starts a unary gRPC call with a deadline, and returns the future of its response.
    public static <R> CompletableFuture<R> call(ManagedChannel channel,
            MethodDescriptor<MessageLite, R> method, MessageLite request, Duration deadline) {
        CompletableFuture<R> result = new CompletableFuture<>();
        ClientCall<MessageLite, R> call =
                channel.newCall(method, CallOptions.DEFAULT.withDeadlineAfter(deadline));
        call.start(new ClientCall.Listener<>() {
            @Override
            public void onMessage(R response) {
                result.complete(response);
            }

            @Override
            public void onClose(Status status, Metadata trailers) {
                if (!result.isDone()) {
                    result.completeExceptionally(status.asRuntimeException());
                }
            }
        }, new Metadata());
        call.request(2);
        call.sendMessage(request);
        call.halfClose();
        return result;
    }

    /// Makes a call at any member and waits for the response. Retries after a transient failure.
    <R> R callWithRetry(MethodDescriptor<MessageLite, R> method, MessageLite request)
            throws InterruptedException {
        return awaitWithRetry(() -> call(pick(0), method, request));
    }

    /// Starts a call and waits for its response. Retries after a transient failure.
    static <R> R awaitWithRetry(Supplier<CompletableFuture<R>> call) throws InterruptedException {
        long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        for (int attempt = 1; ; attempt++) {
            try {
                return call.get().join();
            } catch (CompletionException failure) {
                if (attempt == MAX_ATTEMPTS || System.nanoTime() > endNs
                        || !RETRYABLE_CODES.contains(Status.fromThrowable(failure).getCode())) {
                    throw failure;
                }
                TimeUnit.MILLISECONDS.sleep(RETRY_DELAY_MS);
            }
        }
    }

    @Override
    public void close() {
        channels.forEach(ManagedChannel::shutdownNow);
        loop.shutdownGracefully();
    }
}
