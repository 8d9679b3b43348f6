package kv.plugin.transport.memory;

import java.net.BindException;
import java.net.ConnectException;
import java.net.SocketAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import kv.transport.netty.NettyTransport;

/// A network of named nodes within one JVM, with the schemes `memory` and `memory+tls`. Two
/// networks share nothing, so they may use the same names and URLs. Any thread.
///
/// ```java
/// var network = new MemoryNetwork();
/// Kvd.builder().transport(network.transport("a")).flag("listen-peer-urls", "memory://a") ...
/// network.cut("a");
/// network.heal("a");
/// ```
public final class MemoryNetwork {

    private final Map<SocketAddress, MemoryPort> ports = new HashMap<>();
    private final Set<MemoryChannel> openChannels = new HashSet<>();
    private final Set<String> cutOffNodes = new HashSet<>();

    /// Creates a network without nodes.
    public MemoryNetwork() {
        // a node exists as soon as its name is used
    }

    /// The transport with which a node listens and dials. It may listen on any free address, such
    /// as `memory://a` or `memory://a:2380`.
    public NettyTransport transport(String node) {
        return new MemoryTransport(this, node);
    }

    /// Cuts a node off from all others. Its open connections end at both sides, and lose the bytes
    /// that were not read. New ones are refused, whichever side dials. It still reaches itself.
    public synchronized void cut(String node) {
        cutOffNodes.add(node);
        openChannels.stream().filter(end -> areSeparated(end.node(), end.peer().node())).toList()
                .forEach(MemoryChannel::reset);
    }

    /// Lets a node connect with the others again, except with those that are cut off themselves.
    public synchronized void heal(String node) {
        cutOffNodes.remove(node);
    }

    private boolean areSeparated(String one, String other) {
        return !one.equals(other) && (cutOffNodes.contains(one) || cutOffNodes.contains(other));
    }

    synchronized void bind(SocketAddress address, MemoryPort port) throws BindException {
        if (ports.putIfAbsent(address, port) != null) {
            throw new BindException("address already in use");
        }
    }

    synchronized void release(SocketAddress address, MemoryPort port) {
        ports.remove(address, port);
    }

    /// Connects a channel to a new peer channel, which then waits to be accepted at the port with
    /// this address.
    synchronized void connect(MemoryChannel caller, SocketAddress address) throws ConnectException {
        MemoryPort port = ports.get(address);
        if (port == null) {
            throw new ConnectException("connection refused: " + address);
        }
        if (areSeparated(caller.node(), port.node())) {
            throw new ConnectException("the link to " + address + " is cut");
        }
        var accepted = new MemoryChannel(this, port.node(), port);
        accepted.connectTo(caller, address);
        caller.connectTo(accepted, new MemoryAddress(caller.node()));
        openChannels.add(caller);
        openChannels.add(accepted);
        port.offer(accepted);
    }

    synchronized void forget(MemoryChannel end) {
        openChannels.remove(end);
    }
}
