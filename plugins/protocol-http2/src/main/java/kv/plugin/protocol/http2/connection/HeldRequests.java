package kv.plugin.protocol.http2.connection;

/// Unary requests that are delayed because the client of their connection does not read its
/// responses. Confined to the connection's event loop.
final class HeldRequests {

    /// Maximum number of delayed requests; further ones are refused.
    private static final int MAX_REQUESTS = 10_000;

    private final long maxUnsentBytes;
    private final ShrinkingMap<Stream, Runnable> waiting = new ShrinkingMap<>();

    /// @param maxUnsentBytes size of unsent responses above which requests are delayed
    HeldRequests(long maxUnsentBytes) {
        this.maxUnsentBytes = maxUnsentBytes;
    }

    /// Bytes that wait for the window of their stream delay no other request, because the client
    /// may need its response first. They only count when the memory of all connections runs out.
    boolean overloaded(Outbound outbound) {
        return outbound.unsentBytes() > maxUnsentBytes || outbound.queued().holdsOverdrawnMemory();
    }

    /// Adds a request.
    ///
    /// @return false if too many requests are delayed
    boolean add(Stream stream, Runnable request) {
        if (waiting.size() >= MAX_REQUESTS) {
            return false;
        }
        waiting.put(stream, request);
        return true;
    }

    /// Removes the request of a stream that has ended. Otherwise a client could fill the memory
    /// with requests that it resets.
    void remove(Stream stream) {
        waiting.remove(stream);
    }

    /// Runs delayed requests until the size of unsent responses reaches the limit again.
    void resume(Outbound outbound) {
        while (!waiting.isEmpty() && !overloaded(outbound)) {
            waiting.removeFirst().run();
        }
    }

    void clear() {
        waiting.clear();
    }
}
