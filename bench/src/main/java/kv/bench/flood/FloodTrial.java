package kv.bench.flood;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Locale;
import kv.bench.contest.Contest;
import kv.bench.contest.Measure;
import kv.bench.contest.ServerCluster;
import kv.bench.contest.ServerProcess;
import kv.bench.load.Clients;
import kv.bench.load.KeySpace;
import kv.bench.load.LoadPlan;
import kv.bench.load.LoadResult;
import kv.bench.load.LoadRun;
import kv.bench.load.Operation;

/// Measures the puts and gets of an ordinary client on a quiet server, and then during a flood. An
/// instance is used for one run, by one thread.
final class FloodTrial {

    private static final KeySpace KEYS = new KeySpace(1_000, 64, 256);
    private static final int WARMUP_REQUESTS_PER_RUN_SECOND = 20_000;
    private static final int WARMUP_CLIENTS = 100;
    private static final int MAX_IN_FLIGHT = 10_000;
    private static final Duration STABILIZATION_TIME = Duration.ofSeconds(2);

    private final Settings settings;
    private final Contest.Turn turn;

    /// The parameters of the trial, which are the same for kvd and the compared server.
    ///
    /// @param flood the number and size of the flood's requests
    /// @param requestsPerSecond requests per second of the ordinary client
    /// @param measuredTime duration of each measurement
    /// @param hasThreeMembers whether there are three members instead of one
    record Settings(FloodClient.Size flood, int requestsPerSecond, Duration measuredTime,
            boolean hasThreeMembers) {
    }

    FloodTrial(Settings settings, Contest.Turn turn) {
        this.settings = settings;
        this.turn = turn;
    }

    void run() throws IOException, InterruptedException {
        Files.createDirectory(turn.directory());
        if (settings.hasThreeMembers()) {
            try (ServerCluster cluster = ServerCluster.start(turn.binary(), turn.directory())) {
                measure(cluster.leader());
            }
        } else {
            try (ServerProcess server = new ServerProcess(turn.binary(), turn.directory())) {
                server.start();
                measure(server);
            }
        }
        Contest.wipe(turn.directory());
    }

    private void measure(ServerProcess server) throws IOException, InterruptedException {
        try (Clients client = Clients.connect(server.endpoint(), 1)) {
            int warmup = WARMUP_REQUESTS_PER_RUN_SECOND * (int) settings.measuredTime().toSeconds();
            LoadRun.fill(client, settings.flood().keys(), WARMUP_CLIENTS);
            LoadRun.repeat(client, Operation.PUT, KEYS, WARMUP_CLIENTS, warmup);
            LoadRun.repeat(client, Operation.GET, KEYS, WARMUP_CLIENTS, warmup);
            warmUpBesideAFlood(server, client);
            try (KeepAliveLeases leases = new KeepAliveLeases(client)) {
                double quietPut = measureP99Ms(client, Operation.PUT, Measure.QUIET_PUT_P99);
                double quietGet = measureP99Ms(client, Operation.GET, Measure.QUIET_GET_P99);
                try (FloodClient flood = FloodClient.start(server.endpoint(), settings.flood())) {
                    server.pause(STABILIZATION_TIME.toMillis());
                    turn.read(Measure.FLOOD_PUT_RATIO,
                            measureP99Ms(client, Operation.PUT, Measure.FLOOD_PUT_P99) / quietPut);
                    turn.read(Measure.FLOOD_GET_RATIO,
                            measureP99Ms(client, Operation.GET, Measure.FLOOD_GET_P99) / quietGet);
                    FloodClient.Result result = flood.result();
                    turn.read(Measure.FLOOD_READ, result.readMegabytesPerS());
                    turn.read(Measure.FLOOD_WRITTEN, result.writtenMegabytesPerS());
                    turn.read(Measure.FLOOD_REFUSED, result.failedCount());
                }
                turn.read(Measure.FLOOD_LEASES_LOST, leases.expiredCount());
            }
        }
    }

    /// Warms up the JIT compiler under a flood, because ongoing compilation would slow both the
    /// quiet and the flooded measurement.
    private void warmUpBesideAFlood(ServerProcess server, Clients client)
            throws IOException, InterruptedException {
        try (FloodClient _ = FloodClient.start(server.endpoint(), settings.flood())) {
            LoadRun.of(client, new LoadPlan(Operation.MIXED, KEYS, WARMUP_CLIENTS, 0,
                    settings.measuredTime(), settings.measuredTime()), () -> { });
        }
        server.pause(STABILIZATION_TIME.toMillis());
    }

    private double measureP99Ms(Clients client, Operation operation, Measure measure) {
        LoadResult result = LoadRun.of(client,
                new LoadPlan(operation, KEYS, MAX_IN_FLIGHT, settings.requestsPerSecond(),
                        STABILIZATION_TIME, settings.measuredTime()), () -> { });
        // If no request was answered, all have waited longer than the measurement lasted.
        double p99 = result.answered() == 0
                ? settings.measuredTime().toMillis() : result.millisAt(99);
        turn.read(measure, p99);
        turn.progress().accept(String.format(Locale.ROOT,
                "    p50 %.2f, p90 %.2f, longest %.2f ms; %d failed", result.millisAt(50),
                result.millisAt(90), result.millisAt(100), result.failures()));
        return p99;
    }
}
