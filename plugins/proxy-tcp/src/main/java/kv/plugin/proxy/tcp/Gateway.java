package kv.plugin.proxy.tcp;

import java.io.Closeable;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import kv.api.process.OpenFileLimit;
import kv.api.spi.program.ProgramLog;
import kv.api.spi.program.RemotePort.Connection;
import kv.net.HostPort;
import kv.net.RefusalLog;

/// Accepts connections and copies their bytes to an endpoint and back. One virtual thread accepts
/// connections, and each connection has two more. An endpoint that cannot be connected gets no
/// connections until a later attempt succeeds.
final class Gateway implements AutoCloseable {

    private static final long ACCEPT_RETRY_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /// The descriptors for Java itself, name lookups and the attempts at inactive endpoints.
    private static final int OWN_FILES = 64;
    /// A tunnel has two buffers and two threads, about 40 KB together.
    private static final long HEAP_BYTES_PER_CLIENT = 64 << 10;

    private final ServerSocket listener;
    private final Backends backends;
    private final Duration retryDelay;
    private final ProgramLog log;
    /// A client takes two descriptors. Without the second, a healthy endpoint would be deactivated.
    private final Semaphore room = new Semaphore(Math.clamp(
            Runtime.getRuntime().maxMemory() / HEAP_BYTES_PER_CLIENT,
            1, Math.max(1, (OpenFileLimit.ofProcess().limit() - OWN_FILES) / 2)));
    private final RefusalLog repeats = new RefusalLog(System.getLogger(Gateway.class.getName()));
    private final Set<Closeable> open = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService retries = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("kvd-gateway-retry").factory());

    /// @param listener a bound socket, which [#close()] closes
    /// @param retryDelay time between the attempts to connect to an inactive endpoint
    Gateway(ServerSocket listener, Backends backends, Duration retryDelay, ProgramLog log) {
        this.listener = listener;
        this.backends = backends;
        this.retryDelay = retryDelay;
        this.log = log;
    }

    /// Begins to accept connections.
    void start() {
        log.info("ready to proxy client requests", "address", new HostPort(
                        listener.getInetAddress().getHostAddress(), listener.getLocalPort()),
                "endpoints", backends.all().stream().map(Backend::address).toList());
        Thread.ofPlatform().name("kvd-gateway").start(this::accept);
        retries.scheduleWithFixedDelay(this::retryInactive,
                retryDelay.toNanos(), retryDelay.toNanos(), TimeUnit.NANOSECONDS);
    }

    private void accept() {
        while (!listener.isClosed()) {
            awaitRoom();
            try {
                Socket client = listener.accept();
                Thread.startVirtualThread(() -> serve(client));
            } catch (IOException e) {
                room.release();
                if (!listener.isClosed()) {
                    log.warn("cannot accept a connection", "error", e);
                    LockSupport.parkNanos(ACCEPT_RETRY_NS); // usually the process has no descriptor
                }
            }
        }
    }

    private void awaitRoom() {
        String full = "the gateway is full, so new connections wait";
        if (room.availablePermits() == 0 && repeats.isNew(full)) {
            log.warn(full, "next-step",
                    "find the client that holds them, or raise the limit for open files or memory");
        }
        room.acquireUninterruptibly();
    }

    private void serve(Socket client) {
        open.add(client);
        try (client; Connection server = connect().orElse(null)) {
            if (server != null) {
                tunnel(client, server);
            }
        } catch (IOException e) {
            // One side has closed the connection. The code below closes the other side too.
        } finally {
            open.remove(client);
            room.release();
        }
    }

    private void tunnel(Socket client, Connection server) throws IOException {
        open.add(server);
        try {
            if (!listener.isClosed()) { // otherwise #close() may not have seen these sockets
                new Tunnel(TcpConnection.of(client), server).run();
            }
        } finally {
            open.remove(server);
        }
    }

    /// Connects to an active endpoint; empty if there is none.
    private Optional<Connection> connect() {
        for (Optional<Backend> next = backends.next(); next.isPresent(); next = backends.next()) {
            Backend backend = next.get();
            try {
                return Optional.of(backend.connect());
            } catch (IOException e) {
                log.warn("deactivated endpoint", "address", backend.address(),
                        "interval", retryDelay, "error", e);
            }
        }
        return Optional.empty();
    }

    /// Tries all inactive endpoints once. Each has its own thread, because an attempt may take
    /// seconds.
    void retryInactive() {
        backends.all().stream().filter(backend -> !backend.active())
                .forEach(backend -> Thread.startVirtualThread(() -> retry(backend)));
    }

    private void retry(Backend backend) {
        try {
            backend.connect().close();
            log.info("activated", "address", backend.address());
        } catch (IOException e) {
            log.warn("failed to activate endpoint (stay inactive for another interval)",
                    "address", backend.address(), "interval", retryDelay, "error", e);
        }
    }

    /// Releases the address and closes all connections.
    @Override
    public void close() throws IOException {
        listener.close();
        retries.shutdownNow();
        for (Closeable connection : open) {
            connection.close();
        }
    }
}
