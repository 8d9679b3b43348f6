package kv.plugin.protocol.grpc.client;

import io.grpc.Channel;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ChannelOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import kv.api.KvException;
import kv.api.service.AuthService;
import kv.api.service.CallContext;
import kv.api.service.ClientCall;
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
import kv.net.Url;
import kv.transport.netty.EventLoops;
import kv.transport.netty.Transports;

/// A session over gRPC. It has a channel for each endpoint, and a [FailoverChannel] among those of
/// its options. All channels share one event loop. `https` endpoints use TLS. Thread-safe.
public final class GrpcSession implements ClientSession {

    /// How long an endpoint may be silent before the next one is tried.
    private static final Duration PATIENCE = Duration.ofMillis(500);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    private final ClientOptions options;
    private final Transports transports;
    /// Whether the user has chosen TLS. The first endpoint decides for all.
    private final boolean secure;
    private final Map<Route, ManagedChannel> channels = new HashMap<>();
    /// The channels that [#warmUp] has dialed.
    private final Set<Channel> dialed = ConcurrentHashMap.newKeySet();
    private volatile boolean warm;
    private Channel any;
    private EventLoops loops;
    private ClientCertificates certificates;
    private Pages pages;
    private boolean closed;

    /// An endpoint, and whether it is reached with TLS.
    private record Route(String endpoint, boolean secure) {
    }

    /// Creates a session, which connects with its first call.
    ///
    /// @throws IllegalArgumentException if an endpoint is neither `host:port` nor a URL that a
    ///         transport dials, or a certificate cannot be used
    public GrpcSession(ClientOptions options, Transports transports) {
        this.transports = transports;
        this.options = options;
        secure = parse(options.endpoints()).getFirst().url().secure();
        if (secure) {
            certificates = ClientCertificates.of(options.tls());
        }
    }

    @Override
    public Services services() {
        return over(new Caller(any(), options.maxReceiveBytes()));
    }

    @Override
    public Services servicesOf(String endpoint) {
        Channel channel = channelOf(endpoint);
        return over(options.endpoints().contains(endpoint)
                ? new Caller(channel, options.maxReceiveBytes())
                : new Caller(channel, options.maxReceiveBytes(), call -> refusal(endpoint, call)));
    }

    @Override
    public boolean takesLogin(String url) {
        try {
            Url target = parse(url).url();
            return !secure || target.secure() || target.isUnix();
        } catch (KvException unusable) {
            return false;
        }
    }

    @Override
    public Optional<String> certificateUser() {
        return secure ? certificates().files().commonName() : Optional.empty();
    }

    /// Why a call must not go to a URL from the list of members, which the user has not chosen.
    private Optional<KvException> refusal(String url, CallContext call) {
        return call.metadata("token").or(() -> call.metadata("authorization"))
                .filter(unused -> !takesLogin(url))
                .map(unused -> KvException.neverSent(url + " has no TLS, so the"
                        + " login is not sent there: advertise an https URL"));
    }

    private List<MemberEndpoint> parse(List<String> endpoints) {
        return MemberEndpoint.parseAll(endpoints, options.tls().named(), transports);
    }

    private MemberEndpoint parse(String endpoint) {
        try {
            return MemberEndpoint.parse(endpoint, options.tls().named(), transports);
        } catch (IllegalArgumentException e) {
            throw KvException.neverSent(e.getMessage());
        }
    }

    private static Services over(Caller caller) {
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

    /// Returns the channel to all endpoints. A single one needs no probes.
    private synchronized Channel any() {
        if (any == null) {
            List<ManagedChannel> all = options.endpoints().stream().distinct()
                    .map(endpoint -> channel(new Route(endpoint, secure))).toList();
            any = all.size() == 1 ? all.getFirst() : new FailoverChannel(all, PATIENCE);
        }
        return any;
    }

    private ManagedChannel channelOf(String endpoint) {
        return channel(new Route(endpoint, parse(endpoint).url().secure()));
    }

    private synchronized ManagedChannel channel(Route route) {
        EventLoops open = loops();
        return channels.computeIfAbsent(route, absent -> connect(route, open));
    }

    private synchronized EventLoops loops() {
        if (closed) {
            throw new IllegalStateException("the session is closed");
        }
        if (loops == null) {
            loops = EventLoops.open(1);
        }
        return loops;
    }

    private ManagedChannel connect(Route route, EventLoops open) {
        NettyChannelBuilder channel = EndpointResolver.channel(parse(route.endpoint()), open);
        if (route.secure()) {
            channel.sslContext(certificates());
        } else {
            channel.usePlaintext();
        }
        if (options.keepAliveTime().isPositive()) {
            channel.keepAliveTime(options.keepAliveTime().toNanos(), TimeUnit.NANOSECONDS);
        }
        if (options.keepAliveTimeout().isPositive()) {
            channel.keepAliveTimeout(options.keepAliveTimeout().toNanos(), TimeUnit.NANOSECONDS);
            channel.intercept(
                    new HandshakeTimeout(options.dialTimeout().plus(options.keepAliveTimeout())));
        }
        return channel
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS,
                        Math.toIntExact(options.dialTimeout().toMillis()))
                .intercept(new HandshakeDiagnosis(
                        route.secure() ? Optional.of(certificates().files()) : Optional.empty(),
                        parse(route.endpoint()).url()))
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
        return pages().get(parse(endpoint), path);
    }

    @Override
    public String page(String endpoint, String path, Duration timeout) {
        return pages().get(parse(endpoint), path, Math.max(1, timeout.toMillis()));
    }

    @Override
    public String post(String endpoint, String path, String json, ClientCall call) {
        MemberEndpoint target = parse(endpoint);
        refusal(endpoint, call).ifPresent(refused -> {
            throw refused;
        });
        return pages().post(target, path, json, call);
    }

    private synchronized Pages pages() {
        EventLoops open = loops();
        if (pages == null) {
            pages = new Pages(open, options, transports, () -> certificates().files());
        }
        return pages;
    }

    @Override
    public byte[] call(String method, byte[] request) {
        return OtherService.call(any(), method, request);
    }

    @Override
    public void warmUp(Optional<String> endpoint, ClientCall call) {
        Channel channel = warm ? null : endpoint.<Channel>map(this::channelOf).orElseGet(this::any);
        if (channel == null || !dialed.add(channel)) {
            return;
        }
        var connected = new CompletableFuture<Boolean>();
        call.onCancel(() -> connected.complete(false));
        if (channel instanceof FailoverChannel failover) {
            failover.findResponding().thenAccept(found -> onDialed(found, connected));
        } else {
            onDialed((ManagedChannel) channel, connected);
        }
        if (connected.completeOnTimeout(
                false, options.dialTimeout().toNanos(), TimeUnit.NANOSECONDS).join()) {
            warm = true;
        }
    }

    /// Reports whether the channel's attempt to connect has succeeded.
    private static void onDialed(ManagedChannel channel, CompletableFuture<Boolean> connected) {
        ConnectivityState state = channel.getState(!connected.isDone());
        if (state != ConnectivityState.IDLE && state != ConnectivityState.CONNECTING) {
            connected.complete(state == ConnectivityState.READY);
        } else if (!connected.isDone()) {
            channel.notifyWhenStateChanged(state, () -> onDialed(channel, connected));
        }
    }

    @Override
    public boolean awaitConnected() {
        long end = System.nanoTime() + options.dialTimeout().toNanos();
        if (!(any() instanceof FailoverChannel failover)) {
            return awaitReady((ManagedChannel) any(), end);
        }
        ManagedChannel found = failover.findResponding().completeOnTimeout(
                null, options.dialTimeout().toNanos(), TimeUnit.NANOSECONDS).join();
        return found != null && awaitReady(found, end);
    }

    private static boolean awaitReady(ManagedChannel channel, long end) {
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
        awaitChannelsTerminated();
        channels.clear();
        any = null;
        if (certificates != null) {
            certificates.files().stopReloading();
        }
        if (loops != null) {
            loops.close();
        }
    }

    /// gRPC only queues a shutdown while another thread works for the channel. That thread still
    /// needs the event loop, and gRPC logs a panic if the loop has stopped.
    private void awaitChannelsTerminated() {
        long end = System.nanoTime() + CLOSE_TIMEOUT.toNanos();
        for (ManagedChannel channel : channels.values()) {
            if (Thread.currentThread().isInterrupted()) {
                return; // a wait would clear the caller's flag
            }
            try {
                channel.awaitTermination(end - System.nanoTime(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                return; // an interrupt cancels the wait
            }
        }
    }
}
