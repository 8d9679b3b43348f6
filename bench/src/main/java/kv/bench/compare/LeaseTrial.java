package kv.bench.compare;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import kv.bench.contest.Contest;
import kv.bench.contest.Measure;
import kv.bench.contest.ServerProcess;
import kv.bench.lease.LeaseRun;
import kv.bench.lease.Revocations;
import kv.bench.load.Clients;
import kv.bench.load.KeySpace;
import kv.bench.load.LoadPlan;
import kv.bench.load.LoadResult;
import kv.bench.load.LoadRun;
import kv.bench.load.Operation;

/// Measures the leases of an empty server: first a set that expires over some time, then one that
/// expires within a second during writes. An instance is used for one run, by one thread.
final class LeaseTrial {

    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final Duration WRITES_WARMUP = Duration.ofSeconds(3);
    private static final int IN_FLIGHT = 100;
    private static final int CONNECTIONS = 10;
    private static final KeySpace WRITTEN = new KeySpace(10_000, 64, 256);

    private final Settings settings;
    private final Contest.Turn turn;

    /// Parameters, which are the same for both servers.
    ///
    /// @param count number of leases in a set
    /// @param ttlS time until the first lease expires, in seconds
    /// @param spreadS time between the first and the last expiry in the first set, in seconds
    /// @param keyed whether each lease has a key
    /// @param rate number of puts per second
    record Settings(int count, int ttlS, int spreadS, boolean keyed, int rate) {
    }

    /// Measures one set of leases on a new server.
    private interface Part {

        void run(ServerProcess server, Clients clients, Revocations revocations)
                throws InterruptedException;
    }

    LeaseTrial(Settings settings, Contest.Turn turn) {
        this.settings = settings;
        this.turn = turn;
    }

    void run() throws IOException, InterruptedException {
        with(this::spread);
        with(this::burst);
    }

    private void with(Part part) throws IOException, InterruptedException {
        Files.createDirectory(turn.directory());
        try (ServerProcess server = new ServerProcess(turn.binary(), turn.directory())) {
            server.start();
            try (Clients clients = Clients.connect(server.endpoint(), CONNECTIONS);
                    Revocations revocations = new Revocations(server.endpoint())) {
                part.run(server, clients, revocations);
            }
            server.kill();
        }
        Contest.wipe(turn.directory());
    }

    private void spread(ServerProcess server, Clients clients, Revocations revocations)
            throws InterruptedException {
        LeaseRun run = leases(clients, settings.spreadS());
        double before = server.costs().cpuSeconds();
        turn.read(Measure.LEASE_GRANT_RATE, settings.count() / run.grant());
        double granted = server.costs().cpuSeconds();
        turn.read(Measure.LEASE_GRANT_CPU, micros(before, granted));
        turn.read(Measure.LEASE_RENEW_RATE, settings.count() / run.renew());
        double renewed = server.costs().cpuSeconds();
        turn.read(Measure.LEASE_RENEW_CPU, micros(granted, renewed));
        Revocations.Ends ends = revocations.await(0, run, PATIENCE);
        turn.read(Measure.LEASE_SPREAD_P99, ends.lateness().getValueAtPercentile(99) / 1e3);
        turn.read(Measure.LEASE_SPREAD_CPU, (server.costs().cpuSeconds() - renewed) * 1e6
                / Math.max(1, ends.ended()));
    }

    private double micros(double fromSeconds, double toSeconds) {
        return (toSeconds - fromSeconds) * 1e6 / settings.count();
    }

    private void burst(ServerProcess server, Clients clients, Revocations revocations) {
        double normal = write(clients, WRITES_WARMUP).millisAt(99);
        LeaseRun run = leases(clients, 0);
        double seconds = run.grant();
        CompletableFuture<Revocations.Ends> ends = inBackground(revocations, run);
        Duration left = Duration.ofNanos(
                (long) ((settings.ttlS() - seconds) * TimeUnit.SECONDS.toNanos(1)));
        double meanwhile = write(clients, left).millisAt(99);
        turn.read(Measure.LEASE_BURST_GONE, 100.0 * join(ends).ended() / settings.count());
        turn.read(Measure.LEASE_BURST_P99, join(ends).lateness().getValueAtPercentile(99) / 1e3);
        turn.read(Measure.LEASE_PUT_P99, normal);
        turn.read(Measure.LEASE_BURST_PUT_P99, meanwhile);
        turn.read(Measure.LEASE_BURST_PUT_RATIO, meanwhile / normal);
    }

    private LeaseRun leases(Clients clients, int spreadS) {
        return new LeaseRun(clients, new LeaseRun.Plan(1, settings.count(), settings.ttlS(),
                spreadS, settings.keyed(), IN_FLIGHT, CONNECTIONS));
    }

    private static CompletableFuture<Revocations.Ends> inBackground(
            Revocations revocations, LeaseRun run) {
        return CompletableFuture.supplyAsync(() -> {
            try {
                return revocations.await(0, run, PATIENCE);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    private static Revocations.Ends join(CompletableFuture<Revocations.Ends> ends) {
        try {
            return ends.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    /// Sends puts for ten seconds, after a warm-up, and measures them.
    private LoadResult write(Clients clients, Duration warmup) {
        LoadResult result = LoadRun.of(clients, new LoadPlan(Operation.PUT, WRITTEN,
                10 * IN_FLIGHT, settings.rate(), warmup, PATIENCE), () -> { });
        if (result.failure() != null) {
            throw result.failure();
        }
        return result;
    }
}
