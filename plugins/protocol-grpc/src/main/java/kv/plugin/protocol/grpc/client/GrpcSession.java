package kv.plugin.protocol.grpc.client;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.NameResolverRegistry;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.service.AuthService;
import kv.api.service.ClusterService;
import kv.api.service.ElectionService;
import kv.api.service.HealthService;
import kv.api.service.KvService;
import kv.api.service.LeaseService;
import kv.api.service.LockService;
import kv.api.service.MaintenanceService;
import kv.api.service.Services;
import kv.api.service.WatchService;
import kv.api.spi.client.ClientOptions;
import kv.api.spi.client.ClientSession;
import kv.transport.netty.EventLoops;

/// A session over gRPC. It has one channel for all endpoints, and a separate one for each endpoint
/// passed to [#servicesOf]. All channels share one event loop. `https` endpoints use TLS.
/// Thread-safe.
public final class GrpcSession implements ClientSession {

    static {
        NameResolverRegistry.getDefaultRegistry().register(new Endpoints());
    }

    private final ClientOptions options;
    private final Map<List<String>, ManagedChannel> channels = new HashMap<>();
    private EventLoops loops;
    private ClientCertificates certificates;
    private boolean closed;

    /// Creates a session, which connects with its first call.
    ///
    /// @throws IllegalArgumentException if an endpoint is not `http://host:port`,
    ///         `https://host:port` or `host:port`, or a certificate cannot be used
    public GrpcSession(ClientOptions options) {
        this.options = options;
        Endpoints.target(options.endpoints());
        if (Endpoints.secure(options.endpoints(), options.tls().named())) {
            certificates = ClientCertificates.of(options.tls());
        }
    }

    @Override
    public Services services() {
        return over(channel(options.endpoints()));
    }

    @Override
    public Services servicesOf(String endpoint) {
        try {
            Endpoints.address(endpoint);
        } catch (IllegalArgumentException e) {
            throw new KvException(StatusCode.UNAVAILABLE, e.getMessage());
        }
        return over(channel(List.of(endpoint)));
    }

    private static Services over(ManagedChannel channel) {
        var caller = new Caller(channel);
        return Services.none()
                .with(KvService.class, new RemoteKv(caller))
                .with(WatchService.class, new RemoteWatch(caller))
                .with(LeaseService.class, new RemoteLease(caller))
                .with(ClusterService.class, new RemoteCluster(caller))
                .with(MaintenanceService.class, new RemoteMaintenance(caller))
                .with(AuthService.class, new RemoteAuth(caller))
                .with(LockService.class, new RemoteLock(caller))
                .with(ElectionService.class, new RemoteElection(caller))
                .with(HealthService.class, new RemoteHealth(caller));
    }

    private synchronized ManagedChannel channel(List<String> endpoints) {
        if (closed) {
            throw new IllegalStateException("the session is closed");
        }
        if (loops == null) {
            loops = EventLoops.open(1);
        }
        return channels.computeIfAbsent(endpoints, this::connect);
    }

    private ManagedChannel connect(List<String> endpoints) {
        NettyChannelBuilder channel = NettyChannelBuilder.forTarget(Endpoints.target(endpoints));
        if (Endpoints.secure(endpoints, options.tls().named())) {
            channel.sslContext(certificates());
        } else {
            channel.usePlaintext();
        }
        if (options.keepAliveTime().isPositive()) {
            channel.keepAliveTime(options.keepAliveTime().toNanos(), TimeUnit.NANOSECONDS);
        }
        if (options.keepAliveTimeout().isPositive()) {
            channel.keepAliveTimeout(options.keepAliveTimeout().toNanos(), TimeUnit.NANOSECONDS);
        }
        return channel
                .eventLoopGroup(loops.group())
                .channelType(loops.epoll() ? EpollSocketChannel.class : NioSocketChannel.class)
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS,
                        Math.toIntExact(options.dialTimeout().toMillis()))
                .directExecutor()
                .disableRetry()
                .maxInboundMessageSize(options.maxReceiveBytes())
                .build();
    }

    private synchronized ClientCertificates certificates() {
        if (certificates == null) {
            certificates = ClientCertificates.of(options.tls());
        }
        return certificates;
    }

    @Override
    public String page(String endpoint, String path) {
        return Endpoints.secure(List.of(endpoint), options.tls().named())
                ? Pages.get("https://" + Endpoints.address(endpoint) + path, options,
                        Optional.of(certificates().sockets()))
                : Pages.get("http://" + Endpoints.address(endpoint) + path, options,
                        Optional.empty());
    }

    @Override
    public byte[] call(String method, byte[] request) {
        return OtherService.call(channel(options.endpoints()), method, request);
    }

    @Override
    public boolean awaitConnected() {
        ManagedChannel channel = channel(options.endpoints());
        long end = System.nanoTime() + options.dialTimeout().toNanos();
        ConnectivityState state = channel.getState(true);
        while (state != ConnectivityState.READY && System.nanoTime() < end) {
            var changed = new CountDownLatch(1);
            channel.notifyWhenStateChanged(state, changed::countDown);
            try {
                if (!changed.await(end - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                    return false;
                }
            } catch (InterruptedException e) {
                return false; // an interrupt cancels the wait
            }
            state = channel.getState(true);
        }
        return state == ConnectivityState.READY;
    }

    /// Cancels running calls and closes all connections.
    @Override
    public synchronized void close() {
        closed = true;
        channels.values().forEach(ManagedChannel::shutdownNow);
        channels.clear();
        if (loops != null) {
            loops.close();
        }
    }
}
