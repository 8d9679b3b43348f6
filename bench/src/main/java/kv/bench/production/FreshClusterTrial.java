package kv.bench.production;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import kv.bench.contest.Measure;
import kv.bench.contest.ServerCluster;
import kv.bench.contest.ServerProcess;
import kv.bench.load.Clients;
import kv.bench.load.KeySpace;
import kv.bench.load.LoadPlan;
import kv.bench.load.LoadResult;
import kv.bench.load.LoadRun;
import kv.bench.load.Operation;

/// Measures a light load on a cluster that has just started, while Java still compiles its code.
/// Used by one thread.
final class FreshClusterTrial {

    private static final KeySpace KEYS = new KeySpace(100_000, 64, 256);
    private static final int CLIENT_COUNT = 100;
    private static final int GENERATOR_WARM_UP_PUTS = 100_000;
    private static final LoadPlan HALF_MINUTE_PLAN = new LoadPlan(
            Operation.PUT, KEYS, CLIENT_COUNT, 300, Duration.ZERO, Duration.ofSeconds(30));

    private boolean generatorIsWarm;

    void run(TrialEnvironment site) throws IOException, InterruptedException {
        if (!generatorIsWarm) {
            warmUpGenerator(site);
            generatorIsWarm = true;
        }
        try (ServerCluster cluster = site.launchCluster().healthy();
                Clients clients = site.connect(cluster.endpoints(), ServerCluster.MEMBERS)) {
            // Opens the connections, so that no measured put waits for a handshake.
            LoadRun.scatter(clients, Operation.PUT, KEYS, ServerCluster.MEMBERS, 30);
            TrialEnvironment.LoadCost first = measureHalfMinute(site, cluster, clients);
            site.recordMeasure(Measure.FRESH_P99, first.load().millisAt(99));
            site.recordMeasure(Measure.FRESH_CPU, first.cpuMsPerRequest() * 1e3);
            measureHalfMinute(site, cluster, clients);
            site.recordMeasure(Measure.FRESH_LATE_CPU,
                    measureHalfMinute(site, cluster, clients).cpuMsPerRequest() * 1e3);
            site.recordMeasure(Measure.FRESH_RSS, cluster.largestMegabytes());
        }
    }

    /// Warms up the load generator, which is a Java program too, so that its JIT compilation does
    /// not slow the first measured server.
    private static void warmUpGenerator(TrialEnvironment site)
            throws IOException, InterruptedException {
        try (ServerProcess member = site.newMember()) {
            member.start();
            try (Clients clients = site.connect(List.of(member.endpoint()), 1)) {
                LoadRun.scatter(clients, Operation.PUT, KEYS, CLIENT_COUNT, GENERATOR_WARM_UP_PUTS);
            }
        }
    }

    private static TrialEnvironment.LoadCost measureHalfMinute(TrialEnvironment site,
            ServerCluster cluster, Clients clients) {
        double cpuSecondsBefore = cluster.cpuSeconds();
        LoadResult result =
                site.requireFewFailures(LoadRun.of(clients, HALF_MINUTE_PLAN, () -> { }));
        return new TrialEnvironment.LoadCost(result, cluster.cpuSeconds() - cpuSecondsBefore);
    }
}
