package kv.plugin.protocol.http2.connection;

/// The half-closed streams of one connection whose responses do not end on their own, such as
/// watches. The client sends nothing more on them, so the server cannot tell whether it still reads
/// the responses.
///
/// Clients that send one request and then only read have a few such streams, and a proxy has those
/// of all its clients. Others half-close a stream where they should cancel it, so streams
/// accumulate until the connection ends. Above a limit, the server therefore ends the oldest one.
/// Confined to the connection's event loop.
public final class HalfClosedStreams {

    private final ShrinkingMap<Stream, Runnable> endings = new ShrinkingMap<>();
    private final int maxStreams;

    HalfClosedStreams(int maxStreams) {
        this.maxStreams = maxStreams;
    }

    /// Maximum number of such streams.
    public int maxStreams() {
        return maxStreams;
    }

    /// Adds a stream that the client has half-closed.
    ///
    /// @param ending ends the stream with an error
    public void add(Stream stream, Runnable ending) {
        endings.put(stream, ending);
        if (endings.size() > maxStreams) {
            endings.removeFirst().run();
        }
    }

    /// Removes a stream that has ended. Does nothing if it is not in this set.
    public void remove(Stream stream) {
        endings.remove(stream);
    }
}
