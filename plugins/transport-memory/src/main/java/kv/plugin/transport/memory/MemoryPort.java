package kv.plugin.transport.memory;

import io.netty.channel.AbstractServerChannel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.EventLoop;
import java.net.BindException;
import java.net.SocketAddress;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/// Accepts the connections to one address. As with a socket, connections wait in a queue while the
/// port does not read. Confined to its event loop, except for [#offer].
final class MemoryPort extends AbstractServerChannel {

    private final ChannelConfig config = new DefaultChannelConfig(this);
    private final Queue<MemoryChannel> waiting = new ConcurrentLinkedQueue<>();
    private final MemoryNetwork network;
    private final String node;
    private volatile SocketAddress address;
    private volatile boolean closed;
    private boolean reading;

    MemoryPort(MemoryNetwork network, String node) {
        this.network = network;
        this.node = node;
    }

    String node() {
        return node;
    }

    /// Queues a new connection. Any thread.
    void offer(MemoryChannel connection) {
        waiting.add(connection);
        MemoryChannel.runOnEventLoop(this, this::accept);
    }

    private void accept() {
        if (reading && !waiting.isEmpty()) {
            reading = false;
            pipeline().fireChannelRead(waiting.remove());
            pipeline().fireChannelReadComplete();
        }
    }

    @Override
    protected void doBind(SocketAddress local) throws BindException {
        network.bind(local, this);
        address = local;
    }

    @Override
    protected void doBeginRead() {
        reading = true;
        MemoryChannel.runOnEventLoop(this, this::accept);
    }

    @Override
    protected void doClose() {
        closed = true;
        network.release(address, this);
        waiting.forEach(MemoryChannel::doClose);
        waiting.clear();
    }

    @Override
    protected boolean isCompatible(EventLoop loop) {
        return true;
    }

    @Override
    protected SocketAddress localAddress0() {
        return address;
    }

    @Override
    public ChannelConfig config() {
        return config;
    }

    @Override
    public boolean isOpen() {
        return !closed;
    }

    @Override
    public boolean isActive() {
        return !closed && address != null;
    }
}
