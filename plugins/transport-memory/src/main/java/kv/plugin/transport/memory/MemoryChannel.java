package kv.plugin.transport.memory;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.AbstractChannel;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelMetadata;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketAddress;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.RejectedExecutionException;

/// One end of an in-memory connection. It writes into a bounded queue of the other end, so a slow
/// reader holds the writer back, as over TCP. Netty's `LocalChannel` has no such back pressure,
/// needs event loops of its own, and keeps its addresses in a static map.
///
/// Confined to its event loop, except for the queue and the volatile fields.
final class MemoryChannel extends AbstractChannel {

    private static final ChannelMetadata METADATA = new ChannelMetadata(false);
    private static final int CHUNK_BYTES = 16 * 1024;
    private static final int MAX_QUEUED_CHUNKS = 64;

    private final ChannelConfig config = new DefaultChannelConfig(this);
    private final BlockingQueue<byte[]> unread = new ArrayBlockingQueue<>(MAX_QUEUED_CHUNKS);
    private final MemoryNetwork network;
    private final String node;
    private volatile MemoryChannel peer;
    private volatile SocketAddress address;
    private volatile boolean closed;
    private volatile boolean reset;
    private boolean reading;

    /// @param port the port that accepts this channel; null for the end that dials
    MemoryChannel(MemoryNetwork network, String node, MemoryPort port) {
        super(port);
        this.network = network;
        this.node = node;
    }

    /// Runs a task on a channel's event loop, if it has one that still runs.
    static void runOnEventLoop(Channel channel, Runnable task) {
        try {
            if (channel.isRegistered()) {
                channel.eventLoop().execute(task);
            }
        } catch (RejectedExecutionException e) {
            // The server of that channel has stopped.
        }
    }

    String node() {
        return node;
    }

    MemoryChannel peer() {
        return peer;
    }

    void connectTo(MemoryChannel other, SocketAddress own) {
        address = own;
        peer = other;
    }

    /// Closes this end without reading what is queued. Any thread.
    void reset() {
        reset = true;
        wake();
    }

    /// Makes this end check for new bytes, for free space in its peer's queue, and for the end of
    /// the connection.
    private void wake() {
        runOnEventLoop(this, () -> {
            receive();
            ((ChannelUnsafe) unsafe()).resume();
        });
    }

    private void receive() {
        boolean ended = peer.closed; // before the queue is read, or the last bytes could be missed
        if (reading && !reset && !closed && !unread.isEmpty()) {
            reading = false;
            int pieces = unread.size();
            do {
                pipeline().fireChannelRead(Unpooled.wrappedBuffer(unread.remove()));
            } while (--pieces > 0 && config.isAutoRead() && !reset && !closed);
            pipeline().fireChannelReadComplete();
            peer.wake();
        }
        if (reset || ended && unread.isEmpty()) {
            unsafe().close(voidPromise());
        }
    }

    @Override
    protected void doBeginRead() {
        reading = true;
        if (peer != null) {
            wake();
        }
    }

    @Override
    protected void doWrite(ChannelOutboundBuffer out) throws IOException {
        if (reset) {
            throw new IOException("connection reset: the link is cut");
        }
        boolean sent = false;
        while (peer.unread.remainingCapacity() > 0 && out.current() instanceof ByteBuf bytes) {
            int length = Math.min(bytes.readableBytes(), CHUNK_BYTES);
            if (length > 0 && !peer.closed) {
                sent = peer.unread.add(ByteBufUtil.getBytes(bytes, bytes.readerIndex(), length));
            }
            out.progress(length);
            if (!bytes.skipBytes(length).isReadable()) {
                out.remove();
            }
        }
        if (sent) {
            peer.wake();
        }
    }

    @Override
    protected Object filterOutboundMessage(Object message) {
        if (message instanceof ByteBuf) {
            return message;
        }
        throw new UnsupportedOperationException("not bytes: " + message.getClass().getName());
    }

    @Override
    protected void doClose() {
        closed = true;
        unread.clear();
        network.forget(this);
        if (peer != null) {
            peer.wake();
        }
    }

    @Override
    protected void doDisconnect() {
        doClose();
    }

    @Override
    protected void doBind(SocketAddress local) {
        throw new UnsupportedOperationException("a connection has the address of its node");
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
    protected SocketAddress remoteAddress0() {
        return peer == null ? null : peer.address;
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
        return !closed && peer != null;
    }

    @Override
    public ChannelMetadata metadata() {
        return METADATA;
    }

    @Override
    protected AbstractUnsafe newUnsafe() {
        return new ChannelUnsafe();
    }

    /// The operations that Netty allows only in a subclass of its own.
    private final class ChannelUnsafe extends AbstractUnsafe {

        @Override
        public void connect(SocketAddress remote, SocketAddress local, ChannelPromise promise) {
            if (!promise.setUncancellable() || !ensureOpen(promise)) {
                return;
            }
            try {
                network.connect(MemoryChannel.this, remote);
                promise.setSuccess();
                pipeline().fireChannelActive();
            } catch (ConnectException e) {
                promise.setFailure(e);
                close(voidPromise());
            }
        }

        /// Writes what was flushed while the peer's queue was full.
        void resume() {
            flush0();
        }
    }
}
