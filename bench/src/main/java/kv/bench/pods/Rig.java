package kv.bench.pods;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import kv.bench.contest.Certificates;
import kv.bench.contest.Contest;
import kv.bench.contest.ServerCluster;
import kv.bench.contest.ServerProcess;
import kv.bench.load.LoadResult;
import kv.bench.process.ProcessCosts;

/// A running cluster with TLS, together with its connections and its pod load. Used by one thread.
record Rig(ServerCluster cluster, Connections connections, PodLoad load, Consumer<String> progress)
        implements AutoCloseable {

    /// How long the load runs before a measurement, so that watches catch up and queues fill.
    private static final Duration LEAD_IN = Duration.ofSeconds(3);

    /// The number of members, the pods and the compaction period of a testbed.
    ///
    /// @param periodS seconds between compactions
    record Size(int members, int pods, PodSizes sizes, int periodS) {
    }

    /// Starts an empty cluster.
    static Rig start(Contest.Turn turn, Path directory, Size size)
            throws IOException, InterruptedException {
        Certificates certificates = Certificates.create(directory.resolve("tls"));
        ServerCluster cluster = ServerCluster.launch(turn.binary(), directory, size.members(),
                member -> member.secure(certificates)).healthy();
        try {
            var connections = new Connections(cluster.endpoints(), certificates.client());
            return new Rig(cluster, connections,
                    new PodLoad(connections, size.pods(), size.sizes(), size.periodS()),
                    turn.progress());
        } catch (IOException | RuntimeException failure) {
            cluster.close();
            throw failure;
        }
    }

    void fill() throws InterruptedException {
        progress.accept("  processes " + costs().stream().map(ProcessCosts::pid).toList());
        Meter meter = meter();
        load.fill(progress);
        progress.accept(String.format(Locale.ROOT, "  filled in %.0f s, with %.0f s of CPU time",
                meter.seconds(), meter.cpuSeconds()));
    }

    private List<ProcessCosts> costs() {
        return cluster.members().stream().map(ServerProcess::costs).toList();
    }

    /// The highest Raft term of any member. Each election raises it, whoever wins.
    long term() throws InterruptedException {
        long term = 0;
        for (int member = 0; member < cluster.members().size(); member++) {
            term = Math.max(term, load.read(member).getRaftTerm());
        }
        return term;
    }

    Meter meter() {
        return new Meter(costs());
    }

    void warmUp(int rate, int seconds) throws InterruptedException {
        if (seconds > 0) {
            Meter meter = meter();
            load.start(rate);
            load.run(seconds);
            progress.accept("  warm-up: " + meter.per(load.window()));
            load.finish();
        }
    }

    /// Starts the load, and returns after the lead-in time, when the load is steady.
    void begin(int rate) throws InterruptedException {
        load.start(rate);
        cluster.pause(LEAD_IN);
        load.window();
    }

    /// Runs the load for `seconds`, and returns the cost per write. The cost includes delivering
    /// the watch events that are still outstanding when the writes end.
    Meter.Spent measure(int rate, int seconds) throws InterruptedException {
        progress.accept("  " + seconds + " s at "
                + (rate == PodLoad.HIGHEST ? "the highest rate" : rate + " writes/s"));
        begin(rate);
        Meter meter = meter();
        load.run(seconds);
        LoadResult writes = load.window();
        try {
            load.finish();
        } finally {
            progress.accept("  " + meter.per(writes));
        }
        if (writes.answered() == 0) {
            throw new IllegalStateException("no write has succeeded");
        }
        return meter.per(writes);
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
        load.abandon();
        connections.close();
    }
}
