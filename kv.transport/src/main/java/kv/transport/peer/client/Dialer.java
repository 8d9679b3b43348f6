package kv.transport.peer.client;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollDomainSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kv.transport.netty.EventLoops;
import kv.transport.netty.UnixTransport;
import kv.transport.tls.TlsContext;

/// Opens connections to peers. Any thread; never blocks. Host names are resolved on a virtual
/// thread, because a DNS lookup may take seconds and would block the other connections of an event
/// loop.
public final class Dialer {

    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;

    private final EventLoops loops;
    private final int timeoutMs;
    private final Supplier<TlsContext> tls;

    /// Creates a dialer for URLs without TLS.
    ///
    /// @param timeoutMs time limit for opening a connection
    public Dialer(EventLoops loops, int timeoutMs) {
        this(loops, timeoutMs, () -> {
            throw new IllegalArgumentException("no certificates for TLS");
        });
    }

    /// @param timeoutMs time limit for opening a connection, and also for its TLS handshake
    /// @param tls supplies the certificates for each `https` or `unixs` connection
    public Dialer(EventLoops loops, int timeoutMs, Supplier<TlsContext> tls) {
        this.loops = loops;
        this.timeoutMs = timeoutMs;
        this.tls = tls;
    }

    EventLoops loops() {
        return loops;
    }

    /// Connects to the host and port of a URL, or to its Unix socket.
    ///
    /// @param handlers the handlers for the new channel's pipeline
    /// @return completes with the channel after the TLS handshake; fails if the URL is invalid or
    ///         the connection cannot be opened
    public CompletableFuture<Channel> dial(URI url, ChannelHandler... handlers) {
        CompletableFuture<Channel> dialed = new CompletableFuture<>();
        try {
            begin(dialed, url, secured(url, handlers));
        } catch (RuntimeException e) {
            dialed.completeExceptionally(e);
        }
        return dialed;
    }

    private ChannelHandler[] secured(URI url, ChannelHandler... handlers) {
        if (!secure(url)) {
            return handlers;
        }
        String host = UnixTransport.names(url) ? "localhost" : host(url);
        SslHandler handshake = tls.get().connect(host, port(url));
        handshake.setHandshakeTimeoutMillis(timeoutMs);
        return Stream.concat(Stream.of(handshake), Stream.of(handlers))
                .toArray(ChannelHandler[]::new);
    }

    private static boolean secure(URI url) {
        return url.getScheme() != null && url.getScheme().endsWith("s");
    }

    private void begin(CompletableFuture<Channel> dialed, URI url, ChannelHandler... handlers) {
        if (UnixTransport.names(url)) {
            connect(dialed, socket(handlers),
                    UnixTransport.forNetty(UnixTransport.address(url), loops));
            return;
        }
        String host = host(url);
        byte[] literal = NetUtil.createByteArrayFromIpAddressString(host);
        if (literal != null) {
            connect(dialed, url, literal(host, literal), handlers);
        } else {
            Thread.startVirtualThread(() -> lookUp(dialed, url, host, handlers));
        }
    }

    private void lookUp(CompletableFuture<Channel> dialed, URI url, String host,
            ChannelHandler... handlers) {
        try {
            connect(dialed, url, InetAddress.getByName(host), handlers);
        } catch (UnknownHostException | IllegalArgumentException e) {
            dialed.completeExceptionally(e);
        }
    }

    private void connect(CompletableFuture<Channel> dialed, URI url, InetAddress address,
            ChannelHandler... handlers) {
        Bootstrap tcp = new Bootstrap()
                .channel(loops.epoll() ? EpollSocketChannel.class : NioSocketChannel.class)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.SO_KEEPALIVE, true)
                .handler(new Pipeline(handlers));
        connect(dialed, tcp, new InetSocketAddress(address, port(url)));
    }

    private Bootstrap socket(ChannelHandler... handlers) {
        return new Bootstrap()
                .channel(loops.epoll()
                        ? EpollDomainSocketChannel.class : NioDomainSocketChannel.class)
                .handler(new Pipeline(handlers));
    }

    private void connect(
            CompletableFuture<Channel> dialed, Bootstrap bootstrap, SocketAddress address) {
        ChannelFuture connecting = bootstrap.group(loops.group())
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, timeoutMs)
                .disableResolver()
                .connect(address);
        connecting.addListener(done -> {
            SslHandler handshake = connecting.channel().pipeline().get(SslHandler.class);
            if (!done.isSuccess()) {
                dialed.completeExceptionally(done.cause());
            } else if (handshake == null) {
                dialed.complete(connecting.channel());
            } else {
                awaitHandshake(dialed, handshake, connecting.channel());
            }
        });
    }

    private static void awaitHandshake(
            CompletableFuture<Channel> dialed, SslHandler handshake, Channel channel) {
        handshake.handshakeFuture().addListener(done -> {
            if (done.isSuccess()) {
                dialed.complete(channel);
            } else {
                dialed.completeExceptionally(done.cause());
            }
        });
    }

    private static InetAddress literal(String host, byte[] bytes) {
        try {
            return InetAddress.getByAddress(host, bytes);
        } catch (UnknownHostException e) {
            throw new IllegalArgumentException("not the address of a host: " + host, e);
        }
    }

    /// Returns the `Host` header for a URL. It is empty for Unix sockets (RFC 9110 §7.2).
    public static String hostHeader(URI url) {
        return url.getRawAuthority() == null ? "" : url.getRawAuthority();
    }

    /// Returns the host without the brackets that URLs put around IPv6 addresses. [URI#getHost()]
    /// returns null for names with an underscore, which containers often have.
    static String host(URI url) {
        String authority = hostHeader(url);
        String host = authority.substring(0, portMark(authority));
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }

    static int port(URI url) {
        String authority = hostHeader(url);
        int mark = portMark(authority);
        return mark + 1 < authority.length() ? Integer.parseInt(authority.substring(mark + 1))
                : secure(url) ? HTTPS_PORT : HTTP_PORT;
    }

    /// Returns the index of the colon before the port, or the length if there is no port.
    private static int portMark(String authority) {
        int colon = authority.lastIndexOf(':');
        return colon > authority.lastIndexOf(']') ? colon : authority.length();
    }

    private final class Pipeline extends ChannelInitializer<Channel> {

        private final ChannelHandler[] handlers;

        Pipeline(ChannelHandler... handlers) {
            this.handlers = handlers;
        }

        @Override
        protected void initChannel(Channel channel) {
            channel.pipeline().addLast(handlers);
            loops.closeAtStop(channel);
        }
    }
}
