package kv.bench.secure;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.net.ssl.SSLContext;
import kv.bench.frames.FrameSocket;
import kv.transport.tls.TlsContext;
import kv.transport.tls.TlsProtocols;
import kv.transport.tls.TlsSettings;

/// Opens TLS connections, each with a full handshake. Stateless.
public final class Handshakes {

    /// Connections that are opened at a time.
    public static final int THREADS = 8;

    /// The server has signed its certificate itself.
    private static final TlsSettings TRUSTING = new TlsSettings(Optional.empty(),
            Optional.empty(), Optional.empty(), Optional.empty(), Set.of(), Set.of(), true,
            TlsProtocols.STANDARD);

    private Handshakes() {
    }

    /// Opens connections one after the other on eight threads, and closes each after its handshake.
    ///
    /// @param count number of connections, a multiple of eight
    public static void run(String endpoint, int count) throws InterruptedException {
        run(endpoint, count, () -> TlsContext.forClient(TRUSTING).current());
    }

    /// Like [#run(String, int)], with other settings.
    ///
    /// @param contexts creates a new context each time, so that no earlier session is resumed
    public static void run(String endpoint, int count, Callable<SSLContext> contexts)
            throws InterruptedException {
        try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
            List<Future<?>> ends = new ArrayList<>();
            for (int i = 0; i < THREADS; i++) {
                ends.add(threads.submit(() -> connect(endpoint, count / THREADS, contexts)));
            }
            for (Future<?> end : ends) {
                end.get();
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("no TLS connection to " + endpoint, e.getCause());
        }
    }

    private static Void connect(String endpoint, int count, Callable<SSLContext> contexts)
            throws Exception {
        for (int i = 0; i < count; i++) {
            connect(endpoint, contexts.call());
        }
        return null;
    }

    /// Waits for the server's first frame, which shows that it has finished the handshake too.
    private static void connect(String endpoint, SSLContext context) throws IOException {
        try (FrameSocket socket = FrameSocket.connect(endpoint, context)) {
            socket.read((type, flags, stream, body) -> { });
        }
    }
}
