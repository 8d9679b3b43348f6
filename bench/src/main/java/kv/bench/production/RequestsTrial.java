package kv.bench.production;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kv.bench.contest.Measure;
import kv.bench.contest.ServerCluster;
import kv.bench.large.BulkLoad;
import kv.bench.load.Clients;
import kv.bench.load.KeySpace;
import kv.bench.load.LoadPlan;
import kv.bench.load.LoadResult;
import kv.bench.load.LoadRun;
import kv.bench.load.Operation;
import picocli.CommandLine.Option;

/// Measures one cluster while it is idle, and then with small requests to all its members.
final class RequestsTrial {

    static final List<MeasureGroup> GROUPS =
            List.of(MeasureGroup.IDLE, MeasureGroup.PUTS, MeasureGroup.LIGHT, MeasureGroup.RENEWALS,
                    MeasureGroup.WARM, MeasureGroup.GETS, MeasureGroup.OTHERS);

    private static final int CLIENT_COUNT = 100;
    private static final int CONNECTION_COUNT = 12;
    private static final KeySpace PUT_KEYS = new KeySpace(100_000, 64, 256);
    /// The keys for reads. There are fewer than for puts, because all must be written first.
    private static final KeySpace READ_KEYS = new KeySpace(10_000, 64, 256);

    @Option(names = "--idle", description = "Measured seconds of the idle cluster, after as many"
            + " others.", defaultValue = "10")
    private int idleS;

    @Option(names = "--puts", description = "Measured puts after the start, after as many others.",
            defaultValue = "50000")
    private int puts;

    @Option(names = "--rate", description = "Puts per second of the light load.",
            defaultValue = "500")
    private int rate;

    @Option(names = "--duration", description = "Measured seconds of each load of the groups from"
            + " light to others.", defaultValue = "8")
    private int durationS;

    @Option(names = "--warmup", description = "Seconds before each measured load of warm, gets and"
            + " others.", defaultValue = "20")
    private int warmupS;

    void run(TrialEnvironment env, Set<MeasureGroup> groups)
            throws IOException, InterruptedException {
        try (ServerCluster cluster = env.launchCluster().healthy()) {
            Map<MeasureGroup, TrialEnvironment.Step> steps = Map.of(
                    MeasureGroup.IDLE, () -> measureIdle(env, cluster),
                    MeasureGroup.PUTS, () -> measureEarlyPuts(env, cluster),
                    MeasureGroup.LIGHT, () -> measureLightLoad(env, cluster),
                    MeasureGroup.RENEWALS, () -> measureRenewals(env, cluster),
                    MeasureGroup.WARM, () -> measureAfterWarmUp(
                            env, cluster, Operation.PUT, Measure.WARM_PUT_CPU),
                    MeasureGroup.GETS, () -> measureGets(env, cluster),
                    MeasureGroup.OTHERS, () -> measureOtherRequests(env, cluster));
            env.runAll(GROUPS.stream().filter(groups::contains).map(steps::get).toList());
        }
    }

    private void measureIdle(TrialEnvironment env, ServerCluster cluster)
            throws InterruptedException {
        cluster.pause(Duration.ofSeconds(idleS));
        Map<String, Long> before = cpuNsByThread(cluster);
        long from = System.nanoTime();
        cluster.pause(Duration.ofSeconds(idleS));
        long spentNs = cpuNsByThread(cluster).entrySet().stream()
                .mapToLong(thread -> thread.getValue() - before.getOrDefault(thread.getKey(), 0L))
                .sum();
        env.recordMeasure(Measure.IDLE_CPU, spentNs * 1e3 / (System.nanoTime() - from));
        env.recordMeasure(Measure.EMPTY_RSS, cluster.largestMegabytes());
    }

    private static Map<String, Long> cpuNsByThread(ServerCluster cluster) {
        Map<String, Long> all = new HashMap<>();
        cluster.members().forEach(member -> all.putAll(member.costs().threadNanos()));
        return all;
    }

    private void measureEarlyPuts(TrialEnvironment env, ServerCluster cluster) {
        try (Clients clients = env.connect(cluster.endpoints(), CONNECTION_COUNT)) {
            LoadRun.scatter(clients, Operation.PUT, PUT_KEYS, CLIENT_COUNT, puts);
            double cpu = cluster.cpuSeconds();
            LoadRun.scatter(clients, Operation.PUT, PUT_KEYS, CLIENT_COUNT, puts);
            env.recordMeasure(Measure.EARLY_PUT_CPU, (cluster.cpuSeconds() - cpu) * 1e6 / puts);
        }
    }

    private void measureLightLoad(TrialEnvironment env, ServerCluster cluster) {
        Duration warmup = Duration.ofSeconds(durationS).dividedBy(4);
        TrialEnvironment.LoadCost fixed = runLoad(env, cluster, Operation.PUT, rate, warmup);
        env.recordMeasure(Measure.LIGHT_PUT_CPU, fixed.cpuMsPerRequest() * 1e3);
        env.recordMeasure(Measure.LIGHT_PUT_P99, fixed.load().millisAt(99));
        // A put takes longer at a follower than at the leader, so average over all members.
        LoadPlan lone = new LoadPlan(Operation.PUT, PUT_KEYS, 1, 0, warmup.dividedBy(4), warmup);
        double sumNs = 0;
        for (String endpoint : cluster.endpoints()) {
            try (Clients client = env.connect(List.of(endpoint), 1)) {
                sumNs += env.requireFewFailures(LoadRun.of(client, lone, () -> { }))
                        .latencies().getMean();
            }
        }
        env.recordMeasure(Measure.LONE_PUT_TIME, sumNs / 1e6 / cluster.endpoints().size());
    }

    private void measureGets(TrialEnvironment env, ServerCluster cluster) {
        fill(env, cluster);
        measureAfterWarmUp(env, cluster, Operation.GET, Measure.WARM_GET_CPU);
    }

    private void measureOtherRequests(TrialEnvironment env, ServerCluster cluster) {
        fill(env, cluster);
        measureAfterWarmUp(env, cluster, Operation.SERIALIZABLE, Measure.SERIALIZABLE_CPU);
        measureAfterWarmUp(env, cluster, Operation.RANGE, Measure.RANGE_CPU);
        measureAfterWarmUp(env, cluster, Operation.TXN, Measure.TXN_CPU);
    }

    private static void fill(TrialEnvironment env, ServerCluster cluster) {
        try (Clients clients = env.connect(cluster.endpoints(), CONNECTION_COUNT)) {
            new BulkLoad(clients, env.turn().progress()).keys(READ_KEYS);
        }
    }

    private void measureAfterWarmUp(TrialEnvironment env, ServerCluster cluster,
            Operation operation, Measure measure) {
        TrialEnvironment.LoadCost spent =
                runLoad(env, cluster, operation, 0, Duration.ofSeconds(warmupS));
        env.recordMeasure(measure, spent.cpuMsPerRequest() * 1e3);
    }

    private TrialEnvironment.LoadCost runLoad(TrialEnvironment env, ServerCluster cluster,
            Operation operation, int perSecond, Duration warmup) {
        KeySpace space = operation == Operation.PUT ? PUT_KEYS : READ_KEYS;
        LoadPlan plan = new LoadPlan(
                operation, space, CLIENT_COUNT, perSecond, warmup, Duration.ofSeconds(durationS));
        double[] before = new double[1];
        try (Clients clients = env.connect(cluster.endpoints(), CONNECTION_COUNT)) {
            LoadResult result = LoadRun.of(clients, plan, () -> before[0] = cluster.cpuSeconds());
            return new TrialEnvironment.LoadCost(env.requireFewFailures(result),
                    cluster.cpuSeconds() - before[0]);
        }
    }

    private void measureRenewals(TrialEnvironment env, ServerCluster cluster) {
        try (Clients clients = env.connect(cluster.endpoints(), CONNECTION_COUNT)) {
            LeaseRenewalLoad renewals = new LeaseRenewalLoad(clients, CLIENT_COUNT);
            renewals.run(Duration.ofSeconds(durationS).dividedBy(2));
            double cpu = cluster.cpuSeconds();
            long count = renewals.run(Duration.ofSeconds(durationS));
            env.recordMeasure(Measure.RENEWAL_CPU, (cluster.cpuSeconds() - cpu) * 1e6 / count);
        }
    }
}
