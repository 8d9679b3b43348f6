package kv.bench.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Set;
import java.util.function.DoubleSupplier;
import kv.bench.contest.Contest;
import kv.bench.contest.Measure;
import kv.bench.contest.ServerCluster;
import kv.bench.contest.ServerProcess;
import kv.bench.load.Clients;
import kv.bench.load.KeySpace;
import kv.bench.load.LoadRun;
import kv.bench.load.Operation;
import kv.bench.watch.IdleWatches;

/// Measures the CPU time of the most frequent requests, on a server that has just started and on a
/// warm one, and the memory of idle connections. Each load has a fixed number of requests, so that
/// a faster server is not warmer than a slower one. An instance is used for one run, by one thread.
final class BudgetTrial {

    private static final int FIRST = 100_000;
    private static final int CLIENTS = 100;
    private static final int CONNECTIONS = 10;
    private static final int CLUSTER_CONNECTIONS = 12;
    private static final long SETTLE_MS = 2_000;
    private static final Duration EVENTS = Duration.ofSeconds(10);
    private static final KeySpace KEYS = new KeySpace(100_000, 64, 256);
    private static final KeySpace ONE_KEY = new KeySpace(1, 64, 256);

    private final Settings settings;
    private final Contest.Turn turn;

    /// The parts of the measurement.
    enum Part {
        /// Puts and gets on a single member.
        REQUESTS,
        /// Memory of idle connections.
        IDLE,
        /// Events for 1,000 watchers.
        WATCH,
        /// Puts on a cluster of three members.
        CLUSTER
    }

    /// The size of the measurement.
    ///
    /// @param warmup number of requests before each measured load
    /// @param requests number of requests of each measured load
    /// @param idleConnections number of idle connections
    /// @param parts the parts to run
    record Settings(int warmup, int requests, int idleConnections, Set<Part> parts) {
    }

    BudgetTrial(Settings settings, Contest.Turn turn) {
        this.settings = settings;
        this.turn = turn;
    }

    void run() throws IOException, InterruptedException {
        if (!settings.parts().equals(Set.of(Part.CLUSTER))) {
            single();
        }
        if (settings.parts().contains(Part.CLUSTER)) {
            cluster();
        }
    }

    private void single() throws IOException, InterruptedException {
        Files.createDirectory(turn.directory());
        try (ServerProcess server = new ServerProcess(turn.binary(), turn.directory())) {
            server.start();
            if (settings.parts().contains(Part.REQUESTS)) {
                requests(server);
            }
            if (settings.parts().contains(Part.IDLE)) {
                idle(server);
            }
            if (settings.parts().contains(Part.WATCH)) {
                new WatchTrial(new TrialSettings(1, ONE_KEY.keyBytes(), ONE_KEY.valueBytes(),
                        EVENTS, EVENTS, Duration.ZERO), turn::read).thousand(server);
            }
            server.stop();
        }
        Contest.wipe(turn.directory());
    }

    private void requests(ServerProcess server) {
        try (Clients clients = Clients.connect(server.endpoint(), CONNECTIONS)) {
            DoubleSupplier cpu = server.costs()::cpuSeconds;
            turn.read(Measure.PUT_FIRST_CPU, micros(clients, Operation.PUT, KEYS, FIRST, cpu));
            LoadRun.repeat(clients, Operation.PUT, KEYS, CLIENTS,
                    Math.max(0, settings.warmup() - FIRST));
            turn.read(Measure.PUT_100_CPU,
                    micros(clients, Operation.PUT, KEYS, settings.requests(), cpu));
            turn.read(Measure.GET_ONE_CPU, warmMicros(clients, Operation.GET, cpu));
            turn.read(Measure.SERIALIZABLE_ONE_CPU,
                    warmMicros(clients, Operation.SERIALIZABLE, cpu));
        }
    }

    private double warmMicros(Clients clients, Operation operation, DoubleSupplier cpu) {
        LoadRun.repeat(clients, operation, ONE_KEY, CLIENTS, settings.warmup());
        return micros(clients, operation, ONE_KEY, settings.requests(), cpu);
    }

    /// Measures the CPU time of the server for each request, in microseconds.
    private static double micros(Clients clients, Operation operation, KeySpace space, int count,
            DoubleSupplier cpuSeconds) {
        double before = cpuSeconds.getAsDouble();
        LoadRun.repeat(clients, operation, space, CLIENTS, count);
        return (cpuSeconds.getAsDouble() - before) * 1e6 / count;
    }

    /// Measures the memory of idle connections. Both sizes are read after many gets, because both
    /// servers release memory only when their garbage collectors run.
    private void idle(ServerProcess server) throws IOException, InterruptedException {
        double before = settledMegabytes(server);
        try (IdleWatches idle =
                IdleWatches.open(server.endpoint(), settings.idleConnections())) {
            double grown = settledMegabytes(server) - before;
            turn.read(Measure.IDLE_RSS, grown * 1024 / idle.count());
        }
    }

    private double settledMegabytes(ServerProcess server) throws InterruptedException {
        try (Clients clients = Clients.connect(server.endpoint(), CONNECTIONS)) {
            LoadRun.repeat(clients, Operation.SERIALIZABLE, ONE_KEY, CLIENTS, FIRST);
        }
        server.pause(SETTLE_MS);
        return server.costs().rssMegabytes();
    }

    private void cluster() throws IOException, InterruptedException {
        try (ServerCluster cluster = ServerCluster.start(turn.binary(), turn.directory());
                Clients clients = Clients.connect(cluster.endpoints(), CLUSTER_CONNECTIONS)) {
            LoadRun.repeat(clients, Operation.PUT, KEYS, CLIENTS, settings.warmup());
            turn.read(Measure.CLUSTER_PUT_CPU, micros(clients, Operation.PUT, KEYS,
                    settings.requests(), cluster::cpuSeconds));
        }
        Contest.wipe(turn.directory());
    }
}
