package kv.plugin.protocol.http2.connection;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/// Ends requests at their deadlines. The connection has a single timer, set to the earliest
/// deadline, because most requests are complete long before theirs. Confined to the connection's
/// event loop.
final class Deadlines {

    /// A check visits every stream, so a pause of this length for each stream follows it. Otherwise
    /// every call with a short deadline would cost as much as all streams together.
    private static final long PAUSE_NS_PER_STREAM = 2_000;

    private final EventLoop loop;
    private final Inbound inbound;
    private long nextNs = Long.MAX_VALUE;
    private long pauseEndNs = System.nanoTime();
    private ScheduledFuture<?> timer;

    Deadlines(EventLoop loop, Inbound inbound) {
        this.loop = loop;
        this.inbound = inbound;
    }

    void add(long deadlineNs) {
        if (deadlineNs < nextNs) {
            close();
            nextNs = deadlineNs;
            timer = loop.schedule(this::check,
                    Math.max(deadlineNs, pauseEndNs) - System.nanoTime(), TimeUnit.NANOSECONDS);
        }
    }

    /// Cancels the timer. Otherwise it would keep the closed connection in memory until it fires.
    void close() {
        if (timer != null) {
            timer.cancel(false);
            timer = null;
        }
    }

    private void check() {
        long now = System.nanoTime();
        nextNs = Long.MAX_VALUE;
        timer = null;
        Stream[] streams = inbound.streams();
        pauseEndNs = now + PAUSE_NS_PER_STREAM * streams.length;
        long earliestNs = Long.MAX_VALUE;
        for (Stream stream : streams) {
            if (stream.deadlineNs() <= now) {
                stream.expired();
            } else {
                earliestNs = Math.min(earliestNs, stream.deadlineNs());
            }
        }
        add(earliestNs);
    }
}
