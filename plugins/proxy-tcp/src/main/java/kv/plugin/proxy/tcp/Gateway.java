package kv.plugin.proxy.tcp;

import io.netty.channel.Channel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import kv.api.process.OpenFileLimit;
import kv.api.spi.program.ProgramLog;
import kv.net.HostPort;
import kv.transport.netty.EventLoops;

/// Connects each client to an endpoint, on the [lanes][Lane] in turn. An endpoint that cannot be
/// connected gets no connections until a later attempt succeeds.
final class Gateway implements AutoCloseable {

    /// The descriptors for Java itself, the lanes, name lookups and the attempts at inactive
    /// endpoints.
    private static final int OWN_FILES = 64;
    /// A client may have a full buffer for each direction, and the objects of two connections.
    private static final long BYTES_PER_CLIENT = 4 * Relay.READ_BYTES;
    private static final int MAX_LANES = 4;

    private final List<Lane> lanes;
    private final Acceptor acceptor;
    private final Backends backends;
    private final Duration retryDelay;
    private final ProgramLog log;
    /// Confined to the acceptor's loop.
    private int turn;

    /// Creates a gateway whose limits follow those of the process.
    ///
    /// @param retryDelay time between the attempts to connect to an inactive endpoint
    static Gateway of(Backends backends, Duration retryDelay, ProgramLog log) {
        // Java allows as much memory for buffers as for the heap.
        long memory = Runtime.getRuntime().maxMemory();
        int count = Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 1, MAX_LANES);
        List<Lane> lanes = Stream.generate(
                        () -> new Lane(EventLoops.openOne("kvd-gateway"), memory / 2 / count))
                .limit(count).toList();
        // A client takes two descriptors. Without the second, a healthy endpoint would be
        // deactivated.
        int room = Math.clamp(memory / BYTES_PER_CLIENT,
                1, Math.max(1, (OpenFileLimit.ofProcess().limit() - OWN_FILES) / 2));
        return new Gateway(lanes, room, backends, retryDelay, log);
    }

    /// @param room the most clients at a time
    Gateway(List<Lane> lanes, int room, Backends backends, Duration retryDelay, ProgramLog log) {
        this.lanes = lanes;
        this.backends = backends;
        this.retryDelay = retryDelay;
        this.log = log;
        acceptor = new Acceptor(lanes.getFirst().loops(), room, this::onClient, log);
    }

    /// Begins to accept connections.
    ///
    /// @return the port
    /// @throws IOException if the address cannot be bound
    int start(InetSocketAddress address) throws IOException {
        int port = acceptor.listen(address);
        log.info("ready to proxy client requests",
                "address", new HostPort(address.getAddress().getHostAddress(), port),
                "endpoints", backends.all().stream().map(Backend::address).toList());
        lanes.getFirst().loop().scheduleWithFixedDelay(this::retryInactive,
                retryDelay.toNanos(), retryDelay.toNanos(), TimeUnit.NANOSECONDS);
        return port;
    }

    private void onClient(Channel client) {
        turn = (turn + 1) % lanes.size();
        Lane lane = lanes.get(turn);
        Relay requests = lane.relay(client);
        lane.loop().register(client).addListener(registered -> {
            if (registered.isSuccess()) {
                lane.loops().closeAtStop(client);
                connect(lane, client, requests);
            } else {
                acceptor.onClientEnd();
            }
        });
    }

    /// Joins a client with an active endpoint, or closes it if there is none.
    private void connect(Lane lane, Channel client, Relay requests) {
        Optional<Backend> next = client.isOpen() ? backends.next() : Optional.empty();
        if (next.isEmpty()) {
            client.close();
            acceptor.onClientEnd();
            return;
        }
        next.get().connect(lane.dialer()).whenComplete((server, failure) -> {
            if (failure == null) {
                client.closeFuture().addListener(
                        _ -> server.closeFuture().addListener(_ -> acceptor.onClientEnd()));
                requests.join(lane.relay(server));
            } else {
                log.warn("deactivated endpoint", "address", next.get().address(),
                        "interval", retryDelay, "error", failure);
                lane.loop().execute(() -> connect(lane, client, requests));
            }
        });
    }

    /// Tries all inactive endpoints once. Any thread.
    void retryInactive() {
        backends.all().stream().filter(backend -> !backend.active()).forEach(this::retry);
    }

    private void retry(Backend backend) {
        backend.connect(lanes.getFirst().dialer()).whenComplete((server, failure) -> {
            if (failure == null) {
                server.close();
                log.info("activated", "address", backend.address());
            } else {
                log.warn("failed to activate endpoint (stay inactive for another interval)",
                        "address", backend.address(), "interval", retryDelay, "error", failure);
            }
        });
    }

    /// Releases the address and closes all connections.
    @Override
    public void close() throws IOException {
        acceptor.close();
        for (Lane lane : lanes.reversed()) { // the others report to the acceptor on the first
            lane.close();
        }
    }
}
