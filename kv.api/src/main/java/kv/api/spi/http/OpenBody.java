package kv.api.spi.http;

import java.util.function.Consumer;

/// The body of a request that arrives while the response is being sent, see
/// [HttpExchange#openBody]. Confined to the connection's event loop.
public interface OpenBody {

    /// Passes the next bytes of the body to `receiver`, once, and never before this method has
    /// returned. An empty array marks the end of the body. While received bytes wait for this call,
    /// no more are read from the client.
    ///
    /// @param keptBytes how many of the earlier bytes the caller still holds; if that exceeds the
    ///     size limit of a request body, the exchange is aborted
    void read(int keptBytes, Consumer<byte[]> receiver);
}
