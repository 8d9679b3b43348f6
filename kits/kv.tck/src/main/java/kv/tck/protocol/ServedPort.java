package kv.tck.protocol;

import java.net.URI;
import kv.api.spi.client.ClientSession;

/// A port of the local machine on which a protocol is served.
public interface ServedPort extends AutoCloseable {

    /// The URL for clients.
    URI url();

    /// Opens a new client session.
    ClientSession connect();

    /// Closes only the protocol, which is the first step when a server stops.
    void closeProtocol();

    /// Closes the protocol and the port.
    @Override
    void close();
}
