package kv.plugin.protocol.http2.grpc;

import java.util.concurrent.Executor;
import kv.transport.netty.Readiness;

/// The response bytes of one call that are not sent yet, in the stream and in tasks for the event
/// loop. They count for the backpressure of the call and for the limit of all calls together.
/// Thread-safe.
final class Backlog {

    /// Number of bytes above which the call is not ready for another message.
    private static final int AHEAD_BYTES = 128 * 1024;

    private final Readiness readiness;
    private final UnsentResponses all;
    /// The bytes that are counted in `all`. This object's lock guards this field and the next.
    private long bytes;
    private boolean closed;
    private volatile boolean admitted;

    Backlog(Executor loop, UnsentResponses all) {
        readiness = new Readiness(loop, AHEAD_BYTES);
        this.all = all;
    }

    boolean ready() {
        return readiness.ready();
    }

    /// Sets the callback that runs on the event loop each time the call becomes ready again.
    void onReady(Runnable action) {
        readiness.onReady(action);
    }

    /// Size that the next message should not exceed; 0 if there is no room for any.
    int roomBytes() {
        int room = all.roomBytes(admitted);
        admitted = true;
        return room;
    }

    void add(int more) {
        if (more > 0) {
            count(more);
            readiness.add(more);
        }
    }

    void remove(int sent) {
        if (sent > 0) {
            count(-sent);
            readiness.remove(sent);
        }
    }

    private synchronized void count(long change) {
        if (!closed) {
            bytes += change;
            all.queued(change);
        }
    }

    /// Called when the stream has ended and its queue was discarded. Messages that are still on
    /// their way to the event loop no longer count.
    synchronized void close() {
        count(-bytes);
        closed = true;
    }
}
