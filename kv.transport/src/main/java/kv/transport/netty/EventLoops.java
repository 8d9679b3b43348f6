package kv.transport.netty;

import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufAllocatorMetricProvider;
import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.TimeUnit;

/// The event loops of one process. Each connection and each listening socket belongs to one of
/// them. Uses epoll if its native library is available, otherwise NIO. Any thread.
///
/// The server's assembly owns this object and closes it after the last listener.
public final class EventLoops implements AutoCloseable {

    private static final String NAME = "kvd-net";
    private static final long STOP_LIMIT_MS = 2_000;

    private final EventLoopGroup group;
    private final boolean epoll;
    private final ChannelGroup owned;

    private EventLoops(EventLoopGroup group, boolean epoll) {
        this.group = group;
        this.epoll = epoll;
        this.owned = new DefaultChannelGroup(group.next(), true);
    }

    /// Starts `threads` event loops named `kvd-net-…`, with epoll if possible.
    public static EventLoops open(int threads) {
        return open(NAME, threads, Epoll.isAvailable());
    }

    /// Starts a single event loop whose thread has the given name, with epoll if possible.
    public static EventLoops openOne(String name) {
        return open(name, 1, Epoll.isAvailable());
    }

    /// Starts `threads` event loops with NIO, even if epoll is available.
    public static EventLoops openNio(int threads) {
        return open(NAME, threads, false);
    }

    private static EventLoops open(String name, int threads, boolean epoll) {
        IoHandlerFactory io = epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
        var names = new DefaultThreadFactory(name, true);
        return new EventLoops(TimeSlicedEventLoop.group(threads, names, io), epoll);
    }

    /// The direct memory that Netty holds for the buffers of all loops of the process.
    public static long bufferBytes() {
        return ByteBufAllocator.DEFAULT instanceof ByteBufAllocatorMetricProvider pool
                ? pool.metric().usedDirectMemory() : 0;
    }

    /// Netty's group of these event loops.
    public EventLoopGroup group() {
        return group;
    }

    /// Whether channels must be of Netty's epoll types. Otherwise they must be of its NIO types.
    public boolean epoll() {
        return epoll;
    }

    /// `epoll` or `nio`, for the log line `start-up plan`.
    public String transport() {
        return epoll ? "epoll" : "nio";
    }

    /// Closes a channel when the loops stop, if it is still open then. Netty leaves the channels of
    /// a loop open if that loop is running a task when it is told to stop.
    public void closeAtStop(Channel channel) {
        owned.add(channel);
    }

    /// Stops the loops after their queued tasks, or after two seconds.
    @Override
    public void close() {
        owned.close();
        group.shutdownGracefully(0, STOP_LIMIT_MS, TimeUnit.MILLISECONDS);
        // The future of the whole group completes on a new thread, and never if there is none.
        group.forEach(loop -> loop.terminationFuture().awaitUninterruptibly());
    }
}
