package kv.bench.large;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import kv.bench.contest.ServerProcess;
import kv.bench.load.Clients;
import kv.bench.load.KeySpace;
import kv.bench.load.LoadPlan;
import kv.bench.load.LoadResult;
import kv.bench.load.LoadRun;
import kv.bench.load.Operation;
import picocli.CommandLine.Option;

/// The options of `bench large` that say how much is stored, and for how long it is measured.
final class Sizes {

    static final int CLIENTS = 500;
    static final int CONNECTIONS = 10;
    static final int KEY_BYTES = 64;
    static final int VALUE_BYTES = 256;
    private static final int PUTS_BEFORE_KILL = 25_000;
    private static final Duration WARMUP = Duration.ofSeconds(5);

    @Option(
            names = "--keys",
            description = "Number of keys; pauses and cluster load twice as many.",
            defaultValue = "5000000")
    int keys;

    @Option(names = "--random", description = "Random keys instead of numbers after a prefix.")
    boolean random;

    @Option(names = "--leases", description = "Number of leases.", defaultValue = "1000000")
    int leases;

    @Option(names = "--watchers", description = "Number of watchers.", defaultValue = "1000000")
    int watchers;

    @Option(names = "--gigabytes", description = "Size of all large values.", defaultValue = "32")
    int gigabytes;

    @Option(names = "--rate", description = "Puts per second.", defaultValue = "2000")
    int rate;

    @Option(names = "--duration", description = "Seconds of these puts.", defaultValue = "60")
    int durationS;

    @Option(
            names = "--idle",
            description = "Pause before memory is measured, in seconds.",
            defaultValue = "60")
    int idleS;

    /// Returns `count` keys with small values.
    KeySpace space(int count) {
        return new KeySpace(count, KEY_BYTES, VALUE_BYTES, random);
    }

    /// Waits for the idle time, and returns the resident memory of the server in megabytes.
    double idleMegabytes(ServerProcess server) throws InterruptedException {
        server.pause(TimeUnit.SECONDS.toMillis(idleS));
        return server.costs().rssMegabytes();
    }

    /// Puts random keys of `space` at the fixed rate.
    LoadResult puts(Clients clients, KeySpace space) {
        return succeeded(LoadRun.of(clients, new LoadPlan(Operation.PUT, space, CLIENTS, rate,
                WARMUP, Duration.ofSeconds(durationS)), () -> { }));
    }

    /// Puts random keys of `space` at the fixed rate until `done` is true.
    LoadResult putsUntil(Clients clients, KeySpace space, BooleanSupplier done) {
        return succeeded(LoadRun.until(clients, new LoadPlan(Operation.PUT, space, CLIENTS, rate,
                Duration.ZERO, Duration.ofMillis(100)), done));
    }

    /// Kills a server that has just written, so that its next start replays a part of the log.
    static void killAfterPuts(ServerProcess server, KeySpace space) throws InterruptedException {
        try (Clients clients = Clients.connect(server.endpoint(), CONNECTIONS)) {
            LoadRun.scatter(clients, Operation.PUT, space, CLIENTS, PUTS_BEFORE_KILL);
            server.kill();
        }
    }

    private static LoadResult succeeded(LoadResult result) {
        if (result.failure() != null) {
            throw result.failure();
        }
        return result;
    }
}
