package kv.bench.pods;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Function;
import kv.bench.contest.BenchCertificates;
import kv.bench.contest.Contest;
import kv.bench.contest.ServerCluster;
import kv.bench.contest.ServerProcess;
import kv.bench.load.LoadResult;
import kv.bench.process.ProcessCosts;

/// A running cluster with TLS, together with its connections and its pod load. Used by one thread.
record PodTestbed(ServerCluster cluster, ApiServerConnections connections, PodLoad load,
        Consumer<String> progress) implements AutoCloseable {

    /// How long the load runs before a measurement, so that watches catch up and queues fill.
    private static final Duration LEAD_IN = Duration.ofSeconds(3);

    /// The number of members, the pods and the compaction period of a testbed.
    ///
    /// @param compactionPeriodSeconds seconds between compactions
    record Size(int memberCount, int podCount, PodSizes sizes, int compactionPeriodSeconds) {
    }

    /// Starts an empty cluster.
    static PodTestbed start(Contest.Turn turn, Path directory, Size size)
            throws IOException, InterruptedException {
        BenchCertificates certificates = BenchCertificates.create(directory.resolve("tls"));
        ServerCluster cluster = ServerCluster.launch(turn.binary(), directory, size.memberCount(),
                member -> member.secure(certificates)).healthy();
        return connect(cluster, certificates, turn.progress(), connections -> new PodLoad(
                connections, size.podCount(), size.sizes(), size.compactionPeriodSeconds()));
    }

    /// Connects to a healthy cluster, which the testbed then owns.
    static PodTestbed connect(ServerCluster cluster, BenchCertificates certificates,
            Consumer<String> progress, Function<ApiServerConnections, PodLoad> load)
            throws IOException {
        try {
            var connections =
                    new ApiServerConnections(cluster.endpoints(), certificates.clientTls());
            return new PodTestbed(cluster, connections, load.apply(connections), progress);
        } catch (IOException | RuntimeException failure) {
            cluster.close();
            throw failure;
        }
    }

    void fill() throws InterruptedException {
        progress.accept("  processes " + costs().stream().map(ProcessCosts::pid).toList());
        CostMeter meter = startMeter();
        load.fill(progress);
        progress.accept(String.format(Locale.ROOT, "  filled in %.0f s, with %.0f s of CPU time",
                meter.elapsedSeconds(), meter.cpuSeconds()));
    }

    private List<ProcessCosts> costs() {
        return cluster.members().stream().map(ServerProcess::costs).toList();
    }

    /// The highest Raft term of any member. Each election raises it, whoever wins.
    long highestTerm() throws InterruptedException {
        long term = 0;
        for (int member = 0; member < cluster.members().size(); member++) {
            term = Math.max(term, load.awaitRead(member).getRaftTerm());
        }
        return term;
    }

    CostMeter startMeter() {
        return new CostMeter(costs());
    }

    void warmUp(int rate, int seconds) throws InterruptedException {
        if (seconds > 0) {
            CostMeter meter = startMeter();
            load.start(rate);
            load.run(seconds);
            progress.accept("  warm-up: " + meter.costPerWrite(load.takeWindow()));
            load.stopAndVerify();
        }
    }

    /// Starts the load, and returns after the lead-in time, when the load is steady.
    void startLoad(int rate) throws InterruptedException {
        load.start(rate);
        cluster.pause(LEAD_IN);
        load.takeWindow();
    }

    /// Runs the load for `seconds`, and returns the cost per write. The cost includes delivering
    /// the watch events that are still outstanding when the writes end.
    CostMeter.CostPerWrite measure(int rate, int seconds) throws InterruptedException {
        progress.accept("  " + seconds + " s at "
                + (rate == PodLoad.UNLIMITED_RATE ? "the highest rate" : rate + " writes/s"));
        startLoad(rate);
        CostMeter meter = startMeter();
        load.run(seconds);
        LoadResult writes = load.takeWindow();
        try {
            load.stopAndVerify();
        } finally {
            progress.accept("  " + meter.costPerWrite(writes));
        }
        if (writes.answered() == 0) {
            throw new IllegalStateException("no write has succeeded");
        }
        return meter.costPerWrite(writes);
    }

    /// Fails unless each member has the latest acknowledged revision of each object.
    void verify() throws InterruptedException {
        for (int member = 0; member < cluster.members().size(); member++) {
            load.verify(member);
        }
        progress.accept("  nothing was lost, and no watcher was cancelled");
    }

    @Override
    public void close() {
        cluster.close();
        load.stop();
        connections.close();
    }
}
