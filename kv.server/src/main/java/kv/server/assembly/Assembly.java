package kv.server.assembly;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import kv.member.log.Log;

/// The started parts of one server. Any thread may close it at any time, even during the start. A
/// part that is added afterwards is closed immediately.
final class Assembly implements AutoCloseable {

    /// The order in which parts stop:
    ///
    /// 1. The client port, so that clients switch to another member immediately. Their watchers
    ///    get a progress notification before the connections close.
    /// 2. The join, so that a member that stops asks for no vote. Then the peer port's address,
    ///    before the member closes its streams: other members would reconnect immediately, and the
    ///    shutdown would wait for these new connections.
    /// 3. The member, which transfers leadership and completes the accepted requests.
    /// 4. The storage engine, then the data directory with its lock.
    /// 5. Metrics, event loops and plugins, which the other parts use until the end.
    static final List<Part> STOP_ORDER = List.of(
            Part.CLIENT_ADDRESSES,
            Part.WATCHERS,
            Part.CONSOLE,
            Part.CLIENT_PROTOCOLS,
            Part.CLIENT_LISTENERS,
            Part.JOIN,
            Part.PEER_ADDRESSES,
            Part.MEMBER,
            Part.PEER_PROTOCOLS,
            Part.PEER_LISTENERS,
            Part.AUDIT,
            Part.BACKUP_TARGET,
            Part.ENGINE,
            Part.DATA_DIRECTORY,
            Part.AUTHENTICATORS,
            Part.TLS,
            Part.METRICS,
            Part.EVENT_LOOPS,
            Part.PLUGINS);

    private static final Log LOG = Log.of(Assembly.class);

    private final Map<Part, Deque<AutoCloseable>> started = new EnumMap<>(Part.class);
    private boolean closed;

    /// Adds a started part, which [#close()] stops in its turn. Several instances of the same part
    /// stop in reverse order of their start.
    ///
    /// @throws ClosedAssembly if the assembly was closed before; the part is then stopped
    <T extends AutoCloseable> T add(Part part, T running) {
        if (!keep(part, running)) {
            stop(part, running);
            throw new ClosedAssembly();
        }
        return running;
    }

    private synchronized boolean keep(Part part, AutoCloseable running) {
        if (closed) {
            return false;
        }
        started.computeIfAbsent(part, unused -> new ArrayDeque<>()).push(running);
        return true;
    }

    /// Stops all parts in [#STOP_ORDER]. If one fails to stop, the error is logged and the others
    /// are still stopped. Further calls wait for the first one.
    @Override
    public synchronized void close() {
        closed = true;
        stopParts();
    }

    /// Stops the parts that have been added so far. Others may be added afterwards.
    synchronized void stopParts() {
        for (Part part : STOP_ORDER) {
            Deque<AutoCloseable> running = started.getOrDefault(part, new ArrayDeque<>());
            while (!running.isEmpty()) {
                stop(part, running.pop());
            }
        }
    }

    private static void stop(Part part, AutoCloseable running) {
        try {
            running.close();
        } catch (Exception | OutOfMemoryError e) { // a part may lack a thread for its stop
            LOG.failure("failed to stop " + part, e);
        }
    }

    /// Thrown to end the start when the assembly was closed in the meantime.
    static final class ClosedAssembly extends RuntimeException {

        private static final long serialVersionUID = 1L;

        ClosedAssembly() {
            super("stopped while starting", null, false, false);
        }
    }
}
