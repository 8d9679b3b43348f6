package kv.admin.web;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import kv.api.process.OpenFileLimit;
import kv.net.HostPort;
import kv.net.RefusalLog;
import kv.net.Url;
import kv.net.dns.Resolver;
import org.eclipse.jetty.io.ssl.SslHandshakeListener;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.ssl.SslContextFactory;

/// The bound port of the console. It is bound before the web server is created, because Jetty would
/// log a failure itself.
///
/// @param address its URL, with the actual port
/// @param loopback whether only this machine can reach it
/// @param tls creates the server side of each TLS connection; empty for `http`
/// @param socket the open socket
public record Port(URI address, boolean loopback, Optional<Supplier<SSLEngine>> tls,
        ServerSocketChannel socket) {

    /// Keys are part of URLs.
    private static final int MAX_HEADER_BYTES = 64 * 1024;

    /// Binds an address.
    ///
    /// @throws UncheckedIOException if it is in use or not allowed; the message says why
    public static Port bind(URI address, Optional<Supplier<SSLEngine>> tls) {
        Url url = Url.of(address);
        InetAddress host = host(address, tls.isPresent());
        try {
            ServerSocketChannel socket = ServerSocketChannel.open();
            try {
                socket.bind(new InetSocketAddress(host, url.port()));
                var bound = new HostPort(
                        url.host().replace("%", "%25"), socket.socket().getLocalPort());
                return new Port(Url.parse(url.scheme() + "://" + bound).toUri(),
                        host.isLoopbackAddress(), tls, socket);
            } catch (IOException e) {
                socket.close();
                throw e;
            } catch (UnsupportedAddressTypeException e) {
                socket.close();
                throw new IOException("Java has no IPv6 here; it needs /proc/net for that", e);
            }
        } catch (IOException e) {
            throw refusal(address, e.getMessage(), e);
        }
    }

    private static InetAddress host(URI address, boolean secure) {
        Url url = Url.of(address);
        if (!(secure ? "https" : "http").equals(url.scheme()) || url.host().isEmpty()
                || url.port() < 0) {
            throw refusal(address, "the console is served on http://HOST:PORT, or with a"
                    + " certificate on https://HOST:PORT", null);
        }
        try {
            InetAddress host = Resolver.SYSTEM.addresses(url.host()).getFirst();
            if (secure || host.isLoopbackAddress()) {
                return host;
            }
        } catch (UnknownHostException e) {
            throw refusal(address, "unknown host", e);
        }
        throw refusal(address, "without TLS, the console only listens on loopback addresses, such"
                + " as http://127.0.0.1:" + url.port() + "; use https, or reach it from"
                + " elsewhere through an SSH tunnel", null);
    }

    /// Closes the port again.
    ///
    /// @return an exception with the reason
    public UncheckedIOException refuse(String reason) {
        try {
            socket.close();
        } catch (IOException e) {
            return refusal(address, reason, e);
        }
        return refusal(address, reason, null);
    }

    private static UncheckedIOException refusal(URI address, String reason, Exception cause) {
        var refusal = new BindException("cannot listen on " + address + ": " + reason);
        refusal.initCause(cause);
        return new UncheckedIOException((IOException) refusal);
    }

    /// Creates Jetty's connector for this port.
    public ServerConnector connector(Server server, HttpConfiguration http) {
        http.setSendServerVersion(false);
        http.setRequestHeaderSize(MAX_HEADER_BYTES);
        var plain = new HttpConnectionFactory(http);
        ConnectionFactory[] protocols = tls.map(engines -> {
            http.addCustomizer(new SecureRequestCustomizer(false));
            return new ConnectionFactory[] {
                new SslConnectionFactory(new Engines(engines), plain.getProtocol()), plain};
        }).orElse(new ConnectionFactory[] {plain});
        var connector = new ConsoleConnector(server, protocols);
        connector.addBean(new Rejections());
        server.addBean(new Limit(connector));
        try {
            connector.open(socket);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return connector;
    }

    /// Keeps the console from taking the descriptors and the memory of its member.
    private static final class Limit extends NetworkConnectionLimit {

        private static final System.Logger LOG = System.getLogger(Port.class.getName());
        /// A browser opens up to six connections.
        private static final int MIN_CONNECTIONS = 12;
        private static final int MAX_CONNECTIONS = 512;
        /// Jetty does not limit the number of header fields, and tiny ones can take 2 MB.
        private static final long HEAP_BYTES_PER_CONNECTION = 4 << 20;

        private final RefusalLog log = new RefusalLog(LOG);

        Limit(ServerConnector connector) {
            super(Math.clamp(Math.min(OpenFileLimit.ofProcess().minConnectionsPerPort(),
                            Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_CONNECTION),
                    MIN_CONNECTIONS, MAX_CONNECTIONS), connector);
        }

        @Override
        protected void limit() {
            super.limit();
            String line = "the console is full, so new connections wait";
            if (log.isNew(line)) {
                LOG.log(System.Logger.Level.WARNING,
                        line + ": it has " + getMaxNetworkConnectionCount()
                        + ". Next: find the client that holds them");
            }
        }
    }

    /// Logs why a handshake failed, like the other ports.
    static final class Rejections implements SslHandshakeListener {

        private static final System.Logger LOG = System.getLogger(Port.class.getName());

        private final RefusalLog log = new RefusalLog(LOG);

        @Override
        public void handshakeFailed(Event event, Throwable failure) {
            String line = "rejected connection on console endpoint: " + failure.getMessage();
            LOG.log(isRefusal(failure) && log.isNew(line)
                    ? System.Logger.Level.WARNING : System.Logger.Level.DEBUG, line);
        }

        /// Browsers open connections in advance, and close those that they do not need.
        static boolean isRefusal(Throwable failure) {
            return failure instanceof SSLException && !isCut(failure.getCause())
                    && !String.valueOf(failure.getMessage()).startsWith("Closed");
        }

        private static boolean isCut(Throwable cause) {
            return cause instanceof IOException && !(cause instanceof SSLException);
        }
    }

    /// Makes Jetty use the TLS settings of the server, which reloads changed certificates.
    private static final class Engines extends SslContextFactory.Server {

        private final Supplier<SSLEngine> engines;

        Engines(Supplier<SSLEngine> engines) {
            this.engines = engines;
        }

        @Override
        public SSLEngine newSSLEngine() {
            return engines.get();
        }

        @Override
        public SSLEngine newSSLEngine(InetSocketAddress peer) {
            return engines.get();
        }
    }
}
