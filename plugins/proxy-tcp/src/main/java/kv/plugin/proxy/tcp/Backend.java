package kv.plugin.proxy.tcp;

import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import kv.api.spi.program.ProgramRefusal;
import kv.net.HostPort;
import kv.net.IpAddresses;
import kv.net.Url;
import kv.transport.netty.Transports;
import kv.transport.peer.client.Dialer;

/// One endpoint to which connections are forwarded. Any thread.
final class Backend {

    private final String address;
    private final URI url;
    /// Present if the host is an IP address that needs no lookup.
    private final Optional<InetSocketAddress> literal;
    private final Transports transports;
    private final int priority;
    private final int weight;
    private volatile boolean active = true;

    /// @param priority endpoints with the lowest number are used first
    /// @param weight share of the connections, relative to other endpoints with the same priority;
    ///     0 if it has none
    Backend(HostPort address, int priority, int weight) {
        this(address.toString(), url(address), Transports.SOCKETS, priority, weight);
    }

    /// @param address `host:port`, or the URL of another transport
    /// @param url has a scheme without TLS, because the bytes must arrive as they are
    Backend(String address, URI url, Transports transports, int priority, int weight) {
        this.address = address;
        this.url = url;
        this.literal = literal(Url.of(url));
        this.transports = transports;
        this.priority = priority;
        this.weight = weight;
    }

    private static URI url(HostPort address) {
        try {
            return Url.parse("http://" + address.toString().replace("%", "%25")).toUri();
        } catch (IllegalArgumentException _) {
            throw new ProgramRefusal("failed to resolve endpoint host: " + address.host());
        }
    }

    /// The transport replaces the wildcard, and looks up the zone of a link-local address.
    private static Optional<InetSocketAddress> literal(Url url) {
        return !url.isTcp() ? Optional.empty() : IpAddresses.parse(url.host())
                .filter(host -> !host.isAnyLocalAddress() && !host.isLinkLocalAddress())
                .map(host -> new InetSocketAddress(host, url.address().port()));
    }

    String address() {
        return address;
    }

    int priority() {
        return priority;
    }

    int weight() {
        return weight;
    }

    /// Whether the last attempt to connect succeeded.
    boolean active() {
        return active;
    }

    /// Connects to the first address of the host that responds. The result determines [#active()].
    ///
    /// @return completes on the dialer's event loop; may fail on any thread
    CompletableFuture<Channel> connect(Dialer dialer) {
        var connected = new CompletableFuture<Channel>();
        Dialer own = dialer.over(transports);
        var dialed = literal.isPresent() ? own.dialDirectly(url, literal.get()) : own.dial(url);
        dialed.whenComplete((channel, failure) -> {
            active = failure == null;
            if (failure == null) {
                connected.complete(channel);
            } else {
                connected.completeExceptionally(failure);
            }
        });
        return connected;
    }
}
