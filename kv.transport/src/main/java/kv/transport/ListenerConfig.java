package kv.transport;

import java.net.URI;
import java.util.Optional;
import kv.transport.netty.NettyTransport;
import kv.transport.tls.TlsPort;

/// Configuration of one listening address. Several listen URLs need several listeners.
///
/// @param name purpose of the listener, such as `client` or `peer`; a metrics label
/// @param url as configured, such as `http://127.0.0.1:2379`; port 0 selects a free port
/// @param transport the transport for the URL's scheme
/// @param limits limits of the listener's connections
/// @param tls the TLS settings; required if the scheme uses TLS
/// @param sharesPort whether other processes may listen on the same TCP port (`SO_REUSEPORT`)
public record ListenerConfig(
        String name, URI url, NettyTransport transport, ConnectionLimits limits,
        Optional<TlsPort> tls, boolean sharesPort) {

    /// Creates the configuration of an address without TLS that only this process may listen on.
    public ListenerConfig(
            String name, URI url, NettyTransport transport, ConnectionLimits limits) {
        this(name, url, transport, limits, Optional.empty(), false);
    }
}
