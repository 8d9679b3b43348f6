package kv.transport.netty;

import static jdk.net.ExtendedSocketOptions.TCP_KEEPIDLE;
import static jdk.net.ExtendedSocketOptions.TCP_KEEPINTERVAL;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.channel.unix.Socket;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import kv.api.spi.transport.Endpoint;
import kv.net.HostPort;
import kv.net.Url;
import kv.net.dns.Resolver;

/// `http` and `https` URLs: TCP over IPv4 and IPv6. Stateless.
///
/// As in etcd, a wildcard address of either family, or an empty host, listens on both families.
/// SO_REUSEADDR is set, so connections in TIME_WAIT do not prevent binding. Binding a port on which
/// another process listens still fails.
public final class TcpTransport implements NettyTransport {

    /// Idle time after which TCP probes the other side of a connection, and interval between these
    /// probes, in seconds.
    private static final int KEEP_ALIVE_S = 30;

    private final Resolver resolver;

    /// Called by ServiceLoader.
    public TcpTransport() {
        this(Resolver.SYSTEM);
    }

    /// Creates a transport with its own resolver. Only for kvd: the type is not exported to others.
    public TcpTransport(Resolver resolver) {
        this.resolver = resolver;
    }

    @Override
    public String name() {
        return "tcp";
    }

    @Override
    public Set<String> schemes() {
        return Set.of("http", "https");
    }

    @Override
    public Endpoint endpoint(URI url) {
        if (url.getScheme() == null || !schemes().contains(url.getScheme())) {
            throw new IllegalArgumentException("not a TCP URL: " + url);
        }
        if (Url.of(url).authority().isEmpty()) {
            throw new IllegalArgumentException("URL without a host: " + url);
        }
        String host = Url.of(url).host().isEmpty() ? "0.0.0.0" : Url.of(url).host();
        return new Endpoint(url, address(url, host, port(url)), url.getScheme().equals("https"));
    }

    private static int port(URI url) {
        int port = Url.of(url).port();
        if (port < 0 || port > 0xFFFF) {
            throw new IllegalArgumentException(
                    "URL address does not have the form \"host:port\": " + url);
        }
        return port;
    }

    private InetSocketAddress address(URI url, String host, int port) {
        try {
            InetAddress address = resolver.addresses(host).getFirst();
            return new InetSocketAddress(bothFamilies(address), port);
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("unknown host in URL " + url, e);
        }
    }

    private static InetAddress bothFamilies(InetAddress address) throws UnknownHostException {
        boolean dual = address instanceof Inet4Address && address.isAnyLocalAddress()
                && !NetUtil.isIpV4StackPreferred() && NetUtil.LOCALHOST6 != null && hasIpV6();
        return dual ? InetAddress.getByAddress(new byte[16]) : address;
    }

    /// Whether the machine has IPv6 that only Netty's own sockets can use. Java looks for it in
    /// `/proc/net`, which a hardened unit hides.
    public static boolean isIpV6HiddenFromJava() {
        return Files.notExists(Path.of("/proc/net")) && Epoll.isAvailable()
                && Socket.isIPv6Preferred();
    }

    private static boolean hasIpV6() {
        return isIpV6HiddenFromJava() || NetUtil.NETWORK_INTERFACES.stream()
                .flatMap(card -> card.inetAddresses())
                .anyMatch(address -> !(address instanceof Inet4Address));
    }

    @Override
    public void configure(ServerBootstrap bootstrap, EventLoops loops) {
        bootstrap.option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.SO_KEEPALIVE, true);
        if (loops.epoll()) {
            bootstrap.channel(EpollServerSocketChannel.class)
                    .childOption(EpollChannelOption.TCP_KEEPIDLE, KEEP_ALIVE_S)
                    .childOption(EpollChannelOption.TCP_KEEPINTVL, KEEP_ALIVE_S);
        } else {
            bootstrap.channel(NioServerSocketChannel.class)
                    .childOption(NioChannelOption.of(TCP_KEEPIDLE), KEEP_ALIVE_S)
                    .childOption(NioChannelOption.of(TCP_KEEPINTERVAL), KEEP_ALIVE_S);
        }
    }

    /// Limits the bytes that wait in the system's send buffer, where nothing can overtake them.
    /// Those that are on their way do not count. Only has an effect on TCP with epoll.
    public static void limitUnsent(Channel channel, long bytes) {
        if (channel instanceof EpollSocketChannel socket && socket.isOpen()) {
            socket.config().setTcpNotSentLowAt(bytes);
        }
    }

    @Override
    public URI bound(Endpoint endpoint, SocketAddress address) {
        String url = endpoint.url().toString();
        int port = ((InetSocketAddress) address).getPort();
        return port(endpoint.url()) == port
                ? endpoint.url() : URI.create(url.replaceFirst(":0(?=/|$)", ":" + port));
    }

    @Override
    public List<SocketAddress> addresses(URI url, EventLoops loops) throws IOException {
        HostPort target = Url.of(url).address();
        // Netty would dial the wildcard as that of IPv6, and miss a server on 127.0.0.1.
        String name = target.host().equals("0.0.0.0") ? "127.0.0.1" : target.host();
        return resolver.addresses(name).stream()
                .<SocketAddress>map(host -> new InetSocketAddress(host, target.port())).toList();
    }

    @Override
    public Channel newChannel(EventLoops loops) {
        Channel channel = loops.epoll() ? new EpollSocketChannel() : new NioSocketChannel();
        channel.config().setOption(ChannelOption.TCP_NODELAY, true);
        channel.config().setOption(ChannelOption.SO_KEEPALIVE, true);
        return channel;
    }
}
