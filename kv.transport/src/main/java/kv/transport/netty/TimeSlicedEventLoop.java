package kv.transport.netty;

import io.netty.channel.IoEventLoop;
import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SingleThreadIoEventLoop;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;

/// An event loop that returns to its sockets after a quarter of a millisecond of tasks.
///
/// Netty's own loop runs tasks for up to a second, and checks the time only after every 64 tasks.
/// The tasks of large responses never run out while their client keeps up, so the requests of all
/// other connections would stay unread, including lease renewals and Raft messages.
final class TimeSlicedEventLoop extends SingleThreadIoEventLoop {

    private static final long MAX_TURN_NS = 250_000;

    private boolean inTurn;
    private long turnStartNs;

    private TimeSlicedEventLoop(IoEventLoopGroup parent, Executor executor, IoHandlerFactory io) {
        super(parent, executor, io);
    }

    /// Creates a group of event loops that each limit their time for tasks.
    static IoEventLoopGroup group(int count, ThreadFactory threads, IoHandlerFactory io) {
        return new MultiThreadIoEventLoopGroup(count, threads, io) {
            @Override
            protected IoEventLoop newChild(
                    Executor executor, IoHandlerFactory handlers, Object... arguments) {
                return new TimeSlicedEventLoop(this, executor, handlers);
            }
        };
    }

    /// Returns the next task, or null once the turn's time is used up, which ends the turn. The
    /// loop does not block while tasks are left.
    @Override
    protected Runnable pollTask() {
        if (inTurn && ticker().nanoTime() - turnStartNs > MAX_TURN_NS) {
            inTurn = false;
            return null;
        }
        Runnable task = super.pollTask();
        if (task != null && !inTurn) {
            turnStartNs = ticker().nanoTime();
        }
        inTurn = task != null;
        return task;
    }
}
