package kv.plugin.proxy.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.epoll.AbstractEpollStreamChannel;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioChannelOption;
import java.io.IOException;
import java.util.Optional;
import jdk.net.ExtendedSocketOptions;
import kv.transport.netty.EventLoops;
import kv.transport.peer.client.Dialer;

/// One event loop of the gateway, and what its connections share. A client and its endpoint are on
/// the same lane, so their bytes never change threads. Confined to that loop.
final class Lane implements AutoCloseable {

    private static final int CONNECT_MS = 5_000;
    /// Idle time after which TCP probes the other side, and interval between the probes, as in
    /// etcd. The system's default of two hours is longer than firewalls remember a connection.
    private static final int KEEP_ALIVE_SECONDS = 15;
    /// Splicing can leave more unsent bytes than a read, so it ends at this part of the memory.
    private static final int SPLICE_SHARE = 8;

    private final EventLoops loops;
    private final Dialer dialer;
    private final Splicer splicer = new Splicer();
    private final long limitBytes;
    private long heldBytes;

    /// @param loops a single loop, which [#close()] stops
    /// @param limitBytes the memory for bytes that their receivers have not taken yet
    Lane(EventLoops loops, long limitBytes) {
        this.loops = loops;
        this.dialer = new Dialer(loops, CONNECT_MS);
        this.limitBytes = limitBytes;
    }

    EventLoops loops() {
        return loops;
    }

    EventLoop loop() {
        return loops.group().next();
    }

    Dialer dialer() {
        return dialer;
    }

    /// Sets the options of a connection, and adds its relay.
    Relay relay(Channel channel) {
        if (channel instanceof SocketChannel) {
            keepAlive(channel.config());
        }
        var relay = new Relay(channel, this);
        channel.pipeline().addLast(relay);
        return relay;
    }

    private void keepAlive(ChannelConfig config) {
        config.setOption(ChannelOption.TCP_NODELAY, true);
        config.setOption(ChannelOption.SO_KEEPALIVE, true);
        config.setOption(loops.epoll() ? EpollChannelOption.TCP_KEEPIDLE
                : NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE), KEEP_ALIVE_SECONDS);
        config.setOption(loops.epoll() ? EpollChannelOption.TCP_KEEPINTVL
                : NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL), KEEP_ALIVE_SECONDS);
    }

    /// Counts a change of the unsent bytes.
    ///
    /// @return whether they are within the limit
    boolean hold(int bytes) {
        heldBytes += bytes;
        return heldBytes <= limitBytes;
    }

    /// Calls [Splicer#move] if the connections and the memory allow it.
    Optional<ByteBuf> splice(Channel source, Channel target) throws IOException {
        return heldBytes < limitBytes / SPLICE_SHARE && source.isOpen() && target.isOpen()
                && source instanceof AbstractEpollStreamChannel from
                && target instanceof AbstractEpollStreamChannel to
                ? splicer.move(from, to) : Optional.empty();
    }

    /// Closes all connections. Any thread but the loop.
    @Override
    public void close() throws IOException {
        loops.close();
        splicer.close();
    }
}
