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
    private static final int CLIENTS = 100;
    private static final int GENERATOR_WARM_UP_PUTS = 100_000;
    private static final LoadPlan HALF_MINUTE =
            new LoadPlan(Operation.PUT, KEYS, CLIENTS, 300, Duration.ZERO, Duration.ofSeconds(30));

    private boolean generatorIsWarm;

    void run(Site site) throws IOException, InterruptedException {
        if (!generatorIsWarm) {
            warmUpGenerator(site);
            generatorIsWarm = true;
        }
        try (ServerCluster cluster = site.launch().healthy();
                Clients clients = site.connect(cluster.endpoints(), ServerCluster.MEMBERS)) {
            // Opens the connections, so that no measured put waits for a handshake.
            LoadRun.scatter(clients, Operation.PUT, KEYS, ServerCluster.MEMBERS, 30);
            Site.Spent first = halfMinute(site, cluster, clients);
            site.read(Measure.FRESH_P99, first.load().millisAt(99));
            site.read(Measure.FRESH_CPU, first.cpuMillis() * 1e3);
            halfMinute(site, cluster, clients);
            site.read(Measure.FRESH_LATE_CPU, halfMinute(site, cluster, clients).cpuMillis() * 1e3);
            site.read(Measure.FRESH_RSS, cluster.largestMegabytes());
        }
    }

    /// Warms up the load generator, which is a Java program too, so that its JIT compilation does
    /// not slow the first measured server.
    private static void warmUpGenerator(Site site) throws IOException, InterruptedException {
        try (ServerProcess member = site.member()) {
            member.start();
            try (Clients clients = site.connect(List.of(member.endpoint()), 1)) {
                LoadRun.scatter(clients, Operation.PUT, KEYS, CLIENTS, GENERATOR_WARM_UP_PUTS);
            }
        }
    }

    private static Site.Spent halfMinute(Site site, ServerCluster cluster, Clients clients) {
        double cpuSecondsBefore = cluster.cpuSeconds();
        LoadResult result = site.accept(LoadRun.of(clients, HALF_MINUTE, () -> { }));
        return new Site.Spent(result, cluster.cpuSeconds() - cpuSecondsBefore);
    }
}
