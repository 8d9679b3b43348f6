package kv.bench.cores;

import java.io.IOException;
import java.time.Duration;
import kv.bench.contest.Contest;
import kv.bench.contest.Measure;
import kv.bench.contest.ServerProcess;
import kv.bench.large.BulkLoad;
import kv.bench.load.Clients;
import kv.bench.load.KeySpace;
import kv.bench.load.LoadPlan;
import kv.bench.load.LoadRun;
import kv.bench.load.Operation;
import kv.bench.process.ReadDelay;

/// Measures gets while `strace` delays each read of a file by 20 ms. The rate then shows how many
/// reads the server runs at once.
record SlowDiskTrial(Contest.Turn turn, ServerProcess server, Duration time) {

    /// Twenty times the largest value cache.
    private static final KeySpace VALUES = new KeySpace(40_000, 16, 8192);
    private static final int CLIENTS = 32;

    void run() throws IOException, InterruptedException {
        try (Clients writer = Clients.connect(server.endpoint(), 1)) {
            new BulkLoad(writer, turn.progress()).keys(VALUES);
        }
        server.restartWithProcessors(64);
        try (var delay = new ReadDelay(server.costs().pid());
                Clients clients = Clients.connect(server.endpoint(), CLIENTS)) {
            double rate = LoadRun.of(clients,
                    new LoadPlan(Operation.GET, VALUES, CLIENTS, 0, time, time), () -> { })
                    .requireNoFailure().throughput();
            delay.requireActive();
            turn.read(Measure.CORES_DISK_RATE, rate);
        }
    }
}
