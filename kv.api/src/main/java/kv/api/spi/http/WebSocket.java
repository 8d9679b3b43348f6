package kv.api.spi.http;

import java.util.function.Consumer;

/// The server's side of a WebSocket (RFC 6455), see [HttpExchange#webSocket]. All callbacks run on
/// the connection's event loop.
public interface WebSocket {

    /// Passes the next message to `receiver`, once, and never before this method has returned.
    /// While a message waits for this call, the connection is not read. Must be called on the
    /// connection's event loop.
    void read(Consumer<byte[]> receiver);

    /// Whether the connection can take more, see [HttpExchange.HttpBody#ready]. Any thread.
    boolean ready();

    /// Runs `action` each time the connection becomes [#ready] again.
    void onReady(Runnable action);

    /// Sends a text message, or a piece of it. One thread at a time.
    ///
    /// @param last whether the message ends with this piece
    void send(byte[] text, boolean last);

    /// Closes the connection after the messages that were sent. Any thread.
    ///
    /// @param normal false if an error of the server is the reason; the client then has five
    ///     seconds to receive those messages
    void close(boolean normal);

    /// Runs `action` when the connection is closed.
    void onClose(Runnable action);
}
