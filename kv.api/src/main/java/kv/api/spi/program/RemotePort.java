package kv.api.spi.program;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;

/// A TCP-like endpoint of another process, for a proxy that copies bytes and knows no protocol. Any
/// thread.
@FunctionalInterface
public interface RemotePort {

    /// Opens a connection. Blocks.
    ///
    /// @throws IOException if the port does not accept it in time
    Connection connect(Duration timeout) throws IOException;

    /// An open connection, whose methods block. One thread may read while another writes; closing
    /// it ends their calls.
    interface Connection extends Closeable {

        /// Reads at least one byte.
        ///
        /// @return the number of bytes; -1 if the other side sends no more
        int read(byte[] buffer) throws IOException;

        /// Sends the first `length` bytes.
        void write(byte[] buffer, int length) throws IOException;

        /// Tells the other side that nothing follows. If the transport cannot end one direction
        /// alone, this closes the connection.
        void shutdownOutput() throws IOException;
    }
}
