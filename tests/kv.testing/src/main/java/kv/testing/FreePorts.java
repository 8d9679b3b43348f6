package kv.testing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/// Ports of the loopback interface for servers whose address must be known before they start. Any
/// thread.
public final class FreePorts {

    /// A bound socket that does not listen keeps the system from giving its port to another
    /// process. The collector would close one without a reference.
    private static final Queue<Socket> HOLDERS = new ConcurrentLinkedQueue<>();

    private FreePorts() {
    }

    /// Reserves a port until the JVM ends, and returns its URL.
    public static String freeUrl() throws IOException {
        var holder = new Socket();
        HOLDERS.add(holder);
        return "http://127.0.0.1:" + reserve(holder);
    }

    /// Reserves a port until `holder`, a new socket, is closed.
    public static int reserve(Socket holder) throws IOException {
        holder.setReuseAddress(true);
        holder.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        return holder.getLocalPort();
    }
}
