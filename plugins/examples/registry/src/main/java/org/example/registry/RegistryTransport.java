package org.example.registry;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import kv.api.spi.plugin.PluginContext;
import kv.api.spi.plugin.Setting;
import kv.api.spi.transport.Endpoint;
import kv.transport.netty.EventLoops;
import kv.transport.netty.NettyTransport;

/// A transport with URLs such as `registry://m1`, for members on one machine that need no fixed
/// ports. A listener takes a free port and writes it to the file `m1` in a folder, where the others
/// look it up.
public final class RegistryTransport implements NettyTransport {

    private static final Setting<Path> FOLDER =
            Setting.of("folder", "where the members write their ports", Path::of);

    private PluginContext context;

    @Override
    public String name() {
        return "registry";
    }

    @Override
    public List<Setting<?>> settings() {
        return List.of(FOLDER);
    }

    @Override
    public void initialize(PluginContext given) {
        context = given;
    }

    /// kvd adds TLS to the second scheme.
    @Override
    public Set<String> schemes() {
        return Set.of("registry", "registry+tls");
    }

    @Override
    public Endpoint endpoint(URI url) {
        if (url.getHost() == null) {
            throw new IllegalArgumentException("a name is missing, as in registry://m1: " + url);
        }
        return new Endpoint(url, loopback(0), url.getScheme().endsWith("+tls"));
    }

    @Override
    public void configure(ServerBootstrap bootstrap, EventLoops loops) {
        bootstrap.channel(
                loops.epoll() ? EpollServerSocketChannel.class : NioServerSocketChannel.class);
    }

    @Override
    public URI bound(Endpoint endpoint, SocketAddress address) {
        int port = ((InetSocketAddress) address).getPort();
        try {
            Files.createDirectories(context.setting(FOLDER));
            Files.writeString(file(endpoint.url()), port + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        context.log().info("registered a port", "url", endpoint.url(), "port", port);
        return endpoint.url();
    }

    @Override
    public void released(Endpoint endpoint) throws IOException {
        Files.deleteIfExists(file(endpoint.url()));
    }

    /// kvd calls this method for each new connection, so it finds a member that has restarted.
    @Override
    public List<SocketAddress> addresses(URI url, EventLoops loops) throws IOException {
        String port = Files.readString(file(url));
        if (!port.matches("\\d{1,5}\n")) {
            throw new IOException(file(url) + " has no port yet");
        }
        return List.of(loopback(Integer.parseInt(port.strip())));
    }

    @Override
    public Channel newChannel(EventLoops loops) {
        return loops.epoll() ? new EpollSocketChannel() : new NioSocketChannel();
    }

    private Path file(URI url) {
        return context.setting(FOLDER).resolve(url.getHost());
    }

    private static SocketAddress loopback(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }
}
