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

    void run(TrialEnvironment env) throws IOException, InterruptedException {
        if (!generatorIsWarm) {
            warmUpGenerator(env);
            generatorIsWarm = true;
        }
        try (ServerCluster cluster = env.launchCluster().healthy();
                Clients clients = env.connect(cluster.endpoints(), ServerCluster.MEMBERS)) {
            // Opens the connections, so that no measured put waits for a handshake.
            LoadRun.scatter(clients, Operation.PUT, KEYS, ServerCluster.MEMBERS, 30);
            TrialEnvironment.LoadCost first = measureHalfMinute(env, cluster, clients);
            env.recordMeasure(Measure.FRESH_P99, first.load().millisAt(99));
            env.recordMeasure(Measure.FRESH_CPU, first.cpuMsPerRequest() * 1e3);
            measureHalfMinute(env, cluster, clients);
            env.recordMeasure(Measure.FRESH_LATE_CPU,
                    measureHalfMinute(env, cluster, clients).cpuMsPerRequest() * 1e3);
            env.recordMeasure(Measure.FRESH_RSS, cluster.largestMegabytes());
        }
    }

    /// Warms up the load generator, which is a Java program too, so that its JIT compilation does
    /// not slow the first measured server.
    private static void warmUpGenerator(TrialEnvironment env)
            throws IOException, InterruptedException {
        try (ServerProcess member = env.newMember()) {
            member.start();
            try (Clients clients = env.connect(List.of(member.endpoint()), 1)) {
                LoadRun.scatter(clients, Operation.PUT, KEYS, CLIENT_COUNT, GENERATOR_WARM_UP_PUTS);
            }
        }
    }

    private static TrialEnvironment.LoadCost measureHalfMinute(TrialEnvironment env,
            ServerCluster cluster, Clients clients) {
        double cpuSecondsBefore = cluster.cpuSeconds();
        LoadResult result =
                env.requireFewFailures(LoadRun.of(clients, HALF_MINUTE_PLAN, () -> { }));
        return new TrialEnvironment.LoadCost(result, cluster.cpuSeconds() - cpuSecondsBefore);
    }
}
