package kv.plugin.protocol.grpc.client;

import io.grpc.EquivalentAddressGroup;
import io.grpc.HttpConnectProxiedSocketAddress;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.Status;
import io.grpc.StatusOr;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelOption;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import kv.net.HostPort;
import kv.net.HttpProxies;
import kv.net.Url;
import kv.net.dns.Resolver;
import kv.transport.netty.EventLoops;

/// Lets gRPC connect to an endpoint, with all addresses of its host. After a connection is lost,
/// the name is looked up again. Immutable.
final class EndpointResolver extends NameResolverProvider {

    private static final String SCHEME = "kvd";
    private static final int PRIORITY = 5;

    private final MemberEndpoint endpoint;
    private final EventLoops loops;

    private EndpointResolver(MemberEndpoint endpoint, EventLoops loops) {
        this.endpoint = endpoint;
        this.loops = loops;
    }

    /// Returns a builder of a channel to this endpoint, on these event loops.
    @SuppressWarnings("deprecation") // the replacement is a registry for the whole JVM
    static NettyChannelBuilder channel(MemberEndpoint endpoint, EventLoops loops) {
        NettyChannelBuilder channel = NettyChannelBuilder.forTarget(SCHEME + ":///members")
                .nameResolverFactory(new EndpointResolver(endpoint, loops))
                .eventLoopGroup(loops.group());
        var finalDial = new FinalDial();
        ChannelFactory<Channel> channels = () -> {
            Channel socket = endpoint.transport().newChannel(loops);
            socket.pipeline().addLast(finalDial);
            return socket;
        };
        // gRPC sets SO_KEEPALIVE, which only TCP has, and the TCP transport sets it anyway.
        return channel.withOption(ChannelOption.SO_KEEPALIVE, null)
                .channelFactory(channels, addressType(endpoint));
    }

    private static Class<? extends SocketAddress> addressType(MemberEndpoint endpoint) {
        return endpoint.url().isTcp() ? InetSocketAddress.class : SocketAddress.class;
    }

    @Override
    protected boolean isAvailable() {
        return true;
    }

    @Override
    protected int priority() {
        return PRIORITY;
    }

    @Override
    public String getDefaultScheme() {
        return SCHEME;
    }

    @Override
    public Collection<Class<? extends SocketAddress>> getProducedSocketAddressTypes() {
        return Set.of(addressType(endpoint));
    }

    @Override
    public NameResolver newNameResolver(URI target, NameResolver.Args args) {
        return new HostResolver(args.getOffloadExecutor());
    }

    /// Resolves the host name, on a thread other than the event loop.
    private final class HostResolver extends NameResolver {

        private final Executor executor;
        private Listener2 listener;

        HostResolver(Executor executor) {
            this.executor = executor;
        }

        @Override
        public String getServiceAuthority() {
            return endpoint.authority();
        }

        @Override
        public void start(Listener2 told) {
            listener = told;
            refresh();
        }

        @Override
        public void refresh() {
            executor.execute(this::resolve);
        }

        private void resolve() {
            StatusOr<List<EquivalentAddressGroup>> found;
            try {
                found = StatusOr.fromValue(List.of(new EquivalentAddressGroup(lookUp())));
            } catch (IOException | IllegalArgumentException e) {
                found = StatusOr.fromStatus(Status.UNAVAILABLE.withDescription(e.getMessage()));
            }
            listener.onResult(ResolutionResult.newBuilder().setAddressesOrError(found).build());
        }

        private List<SocketAddress> lookUp() throws IOException {
            Optional<Url> proxy = HttpProxies.SYSTEM.forGrpc(endpoint.url());
            if (proxy.isEmpty()) {
                return FinalDial.withPlaceholder(
                        endpoint.transport().addresses(endpoint.url().toUri(), loops));
            }
            HostPort next = HttpProxies.address(proxy.get());
            return Resolver.SYSTEM.addresses(next.host()).stream()
                    .map(host -> new InetSocketAddress(host, next.port()))
                    .map(hop -> tunnel(proxy.get(), hop, endpoint.url().address())).toList();
        }

        private static SocketAddress tunnel(Url proxy, InetSocketAddress address, HostPort target) {
            var tunnel = HttpConnectProxiedSocketAddress.newBuilder().setProxyAddress(address)
                    .setTargetAddress(
                            InetSocketAddress.createUnresolved(target.host(), target.port()));
            proxy.user().map(user -> user.split(":", 2)).ifPresent(login ->
                    tunnel.setUsername(login[0]).setPassword(login.length == 2 ? login[1] : ""));
            return tunnel.build();
        }

        @Override
        public void shutdown() {
            // nothing to release
        }
    }
}
