package kv.transport.peer.client;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelOption;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import kv.net.FileThreads;
import kv.net.HttpProxies;
import kv.net.IpAddresses;
import kv.net.Url;
import kv.net.WaitingThreads;
import kv.transport.netty.EventLoops;
import kv.transport.netty.NettyTransport;
import kv.transport.netty.Transports;
import kv.transport.tls.TlsContext;

/// Opens connections to peers. Any thread; never blocks. Addresses are looked up on another
/// thread, because a lookup may take seconds and would block the other connections of an event
/// loop.
public final class Dialer {

    /// As in etcd. A member that has just started is slow at its first handshakes, and each one
    /// that is given up is repeated, which makes it slower.
    private static final int HANDSHAKE_MS = 10_000;
    /// For the transports of plugins, which may find their addresses in files.
    private static final Executor LOOKUPS = FileThreads.parallel("kvd-dial");

    private final EventLoops loops;
    private final int timeoutMs;
    private final DialerTls tls;
    private final Transports transports;
    private final Route route;

    /// How connections leave this machine.
    ///
    /// @param proxies chooses the proxy for a URL
    /// @param local the address to connect from; empty for any
    record Route(Function<Url, Optional<Url>> proxies, Optional<InetAddress> local) {

        static final Route DIRECT = new Route(url -> Optional.empty(), Optional.empty());
    }

    /// Creates a dialer for URLs without TLS.
    ///
    /// @param timeoutMs time limit for opening a connection
    public Dialer(EventLoops loops, int timeoutMs) {
        this(loops, timeoutMs, () -> {
            throw new IllegalArgumentException("no certificates for TLS");
        });
    }

    /// @param timeoutMs time limit for opening a connection; its TLS handshake gets as much again,
    ///     and at least ten seconds
    /// @param tls supplies the certificates for each connection with TLS; it may block until it has
    ///     succeeded once
    public Dialer(EventLoops loops, int timeoutMs, Supplier<TlsContext> tls) {
        this(loops, timeoutMs, tls, Transports.SOCKETS, Route.DIRECT);
    }

    Dialer(EventLoops loops, int timeoutMs, Supplier<TlsContext> tls, Transports transports,
            Route route) {
        this(loops, timeoutMs, new DialerTls(tls), transports, route);
    }

    private Dialer(
            EventLoops loops, int timeoutMs, DialerTls tls, Transports transports, Route route) {
        this.loops = loops;
        this.timeoutMs = timeoutMs;
        this.tls = tls;
        this.transports = transports;
        this.route = route;
    }

    /// Returns a dialer that uses these transports, in place of [Transports#SOCKETS].
    public Dialer over(Transports others) {
        return new Dialer(loops, timeoutMs, tls, others, route);
    }

    /// Whether it has a transport for this scheme.
    public boolean dials(String scheme) {
        return transports.find(scheme).isPresent();
    }

    /// Returns a dialer that reaches `https` URLs through a tunnel of an HTTP proxy.
    public Dialer through(URI httpProxy) {
        Optional<Url> proxy = Optional.of(Url.of(httpProxy));
        return with(new Route(url -> proxy.filter(unused -> url.scheme().equals("https")),
                route.local()));
    }

    /// Returns a dialer that uses the HTTP proxies in the environment of this process. The requests
    /// on its channels must be written as Netty's HTTP messages.
    public Dialer throughSystemProxies() {
        return with(new Route(HttpProxies.SYSTEM::forHttp, route.local()));
    }

    /// Whether connections to a valid URL go through an HTTP proxy.
    public boolean usesProxy(URI url) {
        return route.proxies().apply(Url.of(url)).isPresent();
    }

    /// Returns a dialer that connects from this address of the machine.
    public Dialer from(InetAddress local) {
        return with(new Route(route.proxies(), Optional.of(local)));
    }

    Dialer with(Route other) {
        return new Dialer(loops, timeoutMs, tls, transports, other);
    }

    EventLoops loops() {
        return loops;
    }

    /// Connects to any address that the URL's transport finds.
    ///
    /// @param handlers are added to the new channel's pipeline after the TLS handshake
    /// @return completes with the channel after the TLS handshake; fails if the URL is invalid or
    ///         the connection cannot be opened
    public CompletableFuture<Channel> dial(URI url, ChannelHandler... handlers) {
        CompletableFuture<Channel> dialed = new CompletableFuture<>();
        ready(url).whenComplete((result, failure) -> {
            if (failure == null) {
                attempt(url, List.of(handlers), true, dialed);
            } else {
                dialed.completeExceptionally(
                        failure instanceof CompletionException ? failure.getCause() : failure);
            }
        });
        return dialed;
    }

    /// Connects to a known address of a URL, without TLS and without a proxy.
    public CompletableFuture<Channel> dialDirectly(URI url, SocketAddress address) {
        CompletableFuture<Channel> connected = new CompletableFuture<>();
        race(transports.forUrl(url), List.of(address), connected);
        return connected;
    }

    /// Completes when the certificates that a URL needs have been read.
    CompletableFuture<?> ready(URI url) {
        try {
            return Url.of(url).secure() ? tls.loaded() : CompletableFuture.completedFuture(null);
        } catch (RuntimeException | OutOfMemoryError e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /// @param first false if a handshake with BoringSSL has failed, so that Java's TLS decides
    private void attempt(URI uri, List<ChannelHandler> handlers, boolean first,
            CompletableFuture<Channel> dialed) {
        CompletableFuture<Channel> connected = new CompletableFuture<>();
        try {
            Url url = Url.of(uri);
            Optional<TlsContext> context = url.secure() ? Optional.of(tls.get()) : Optional.empty();
            Optional<Url> proxy = route.proxies().apply(url);
            List<ChannelHandler> all = new ArrayList<>(handlers);
            if (proxy.isPresent() && context.isEmpty()) {
                all.add(new ProxyRequestRewriter(proxy.get(), hostHeader(uri)));
            }
            connected.thenCompose(channel -> context.isEmpty() ? connected
                            : ClientTlsHandshake.run(channel, handler(url, context.get(), first))
                                    .thenCompose(context.get()::closeWhenRevoked))
                    .thenApply(channel -> attach(channel, all))
                    .whenComplete((channel, failure) -> {
                        if (failure == null) {
                            dialed.complete(channel);
                            return;
                        }
                        connected.thenAccept(Channel::close);
                        if (failure.getCause() instanceof ClientTlsHandshake.NativeFailure) {
                            attempt(uri, handlers, false, dialed);
                        } else if (proxy.isPresent() && connected.isCompletedExceptionally()) {
                            dialed.completeExceptionally(
                                    withProxyAdvice(failure.getCause(), proxy.get(), url));
                        } else {
                            dialed.completeExceptionally(failure.getCause());
                        }
                    });
            begin(uri, proxy, connected);
        } catch (RuntimeException | OutOfMemoryError e) { // the lookup may lack a thread
            dialed.completeExceptionally(e);
        }
    }

    SslHandler handler(Url url, TlsContext context, boolean first) {
        String host = url.isUnix() || url.host().isEmpty() ? "localhost" : url.host();
        int port = url.address().port();
        SslHandler handler = (first ? context.connectNatively(host, port)
                : Optional.<SslHandler>empty()).orElseGet(() -> context.connect(host, port));
        handler.setHandshakeTimeoutMillis(Math.max(timeoutMs, HANDSHAKE_MS));
        return handler;
    }

    /// Names the variable of a proxy from the environment, of which an operator may not know.
    private static Throwable withProxyAdvice(Throwable failure, Url proxy, Url target) {
        String reason = Objects.toString(failure.getMessage(), failure.toString());
        return HttpProxies.SYSTEM.forHttp(target).filter(proxy::equals)
                .<Throwable>map(chosen -> new IOException(
                        reason + "; " + HttpProxies.SYSTEM.advice(chosen, target), failure))
                .orElse(failure);
    }

    private static Channel attach(Channel channel, List<ChannelHandler> handlers) {
        handlers.forEach(channel.pipeline()::addLast);
        return channel;
    }

    /// Returns a test of whether a connection that is opened now has outlived its certificates.
    /// The dialer must be [#ready].
    BooleanSupplier outdated(URI url) {
        return Url.of(url).secure() ? tls.get().outdated() : () -> false;
    }

    /// Describes the certificate that connections to a URL present, if they have one.
    public Optional<String> certificate(URI url) {
        return Url.of(url).secure() && tls.loaded().state() == Future.State.SUCCESS
                ? tls.get().describeCertificate() : Optional.empty();
    }

    private void begin(URI uri, Optional<Url> proxy, CompletableFuture<Channel> connected) {
        Url url = Url.of(uri);
        if (proxy.isPresent() && url.secure()) {
            CompletableFuture<Channel> toProxy = new CompletableFuture<>();
            toProxy.thenAccept(channel ->
                            new ProxyTunnel(connected).open(channel, proxy.get(), url.address()))
                    .exceptionally(failure -> {
                        connected.completeExceptionally(failure.getCause());
                        return null;
                    });
            connected.orTimeout(timeoutMs, TimeUnit.MILLISECONDS);
            connect(address(proxy.get()), toProxy);
        } else {
            connect(proxy.map(Dialer::address).orElse(uri), connected);
        }
    }

    private static URI address(Url proxy) {
        HttpProxies.address(proxy); // refuses other schemes than http
        return proxy.toUri();
    }

    private void connect(URI uri, CompletableFuture<Channel> connected) {
        NettyTransport transport = transports.forUrl(uri);
        Url url = Url.of(uri);
        if (url.isUnix() || url.isTcp() && IpAddresses.parse(url.host()).isPresent()) {
            race(transport, uri, connected);
        } else if (url.isTcp()) {
            WaitingThreads.start(() -> race(transport, uri, connected));
        } else {
            LOOKUPS.execute(() -> race(transport, uri, connected));
        }
    }

    private void race(NettyTransport transport, URI url, CompletableFuture<Channel> connected) {
        try {
            race(transport, transport.addresses(url, loops), connected);
        } catch (IOException | RuntimeException e) {
            connected.completeExceptionally(e);
        }
    }

    private void race(NettyTransport transport, List<SocketAddress> addresses,
            CompletableFuture<Channel> connected) {
        ChannelFactory<Channel> channels = () -> transport.newChannel(loops);
        var bootstrap = new Bootstrap().channelFactory(channels)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, timeoutMs);
        if (addresses.getFirst() instanceof InetSocketAddress) {
            route.local().ifPresent(local -> bootstrap.localAddress(local, 0));
        }
        new ConnectRace(loops, bootstrap, addresses, connected).start();
    }

    /// Returns the `Host` header for a URL. It is empty for Unix sockets (RFC 9110 §7.2).
    public static String hostHeader(URI url) {
        // A zone has a meaning only on this machine (RFC 6874).
        return Url.of(url).authority().replaceFirst("%.*]", "]");
    }
}
