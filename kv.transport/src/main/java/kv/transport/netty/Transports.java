package kv.transport.netty;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import kv.api.spi.transport.TransportProvider;

/// Finds the transport for a URL's scheme. Any thread.
@FunctionalInterface
public interface Transports {

    /// TCP and Unix sockets.
    Transports SOCKETS = of(List.of(new TcpTransport(), new UnixTransport()));

    /// Creates a lookup over these transports. The first one that supports a scheme serves it.
    static Transports of(List<? extends TransportProvider> providers) {
        List<NettyTransport> all = providers.stream().filter(NettyTransport.class::isInstance)
                .map(NettyTransport.class::cast).toList();
        return scheme -> all.stream().filter(one -> one.schemes().contains(scheme)).findFirst();
    }

    /// The transport for a scheme; empty if there is none.
    Optional<NettyTransport> find(String scheme);

    /// The transport for a URL.
    ///
    /// @throws IllegalArgumentException if there is none
    default NettyTransport forUrl(URI url) {
        return Optional.ofNullable(url.getScheme()).flatMap(this::find).orElseThrow(
                () -> new IllegalArgumentException("no transport plugin has the scheme of " + url));
    }
}
