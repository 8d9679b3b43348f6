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

    void run(TrialEnvironment site, Set<MeasureGroup> groups)
            throws IOException, InterruptedException {
        try (ServerCluster cluster = site.launchCluster().healthy()) {
            Map<MeasureGroup, TrialEnvironment.Step> steps = Map.of(
                    MeasureGroup.IDLE, () -> measureIdle(site, cluster),
                    MeasureGroup.PUTS, () -> measureEarlyPuts(site, cluster),
                    MeasureGroup.LIGHT, () -> measureLightLoad(site, cluster),
                    MeasureGroup.RENEWALS, () -> measureRenewals(site, cluster),
                    MeasureGroup.WARM, () -> measureAfterWarmUp(
                            site, cluster, Operation.PUT, Measure.WARM_PUT_CPU),
                    MeasureGroup.GETS, () -> measureGets(site, cluster),
                    MeasureGroup.OTHERS, () -> measureOtherRequests(site, cluster));
            site.runAll(GROUPS.stream().filter(groups::contains).map(steps::get).toList());
        }
    }

    private void measureIdle(TrialEnvironment site, ServerCluster cluster)
            throws InterruptedException {
        cluster.pause(Duration.ofSeconds(idleS));
        Map<String, Long> before = cpuNsByThread(cluster);
        long from = System.nanoTime();
        cluster.pause(Duration.ofSeconds(idleS));
        long spentNs = cpuNsByThread(cluster).entrySet().stream()
                .mapToLong(thread -> thread.getValue() - before.getOrDefault(thread.getKey(), 0L))
                .sum();
        site.recordMeasure(Measure.IDLE_CPU, spentNs * 1e3 / (System.nanoTime() - from));
        site.recordMeasure(Measure.EMPTY_RSS, cluster.largestMegabytes());
    }

    private static Map<String, Long> cpuNsByThread(ServerCluster cluster) {
        Map<String, Long> all = new HashMap<>();
        cluster.members().forEach(member -> all.putAll(member.costs().threadNanos()));
        return all;
    }

    private void measureEarlyPuts(TrialEnvironment site, ServerCluster cluster) {
        try (Clients clients = site.connect(cluster.endpoints(), CONNECTION_COUNT)) {
            LoadRun.scatter(clients, Operation.PUT, PUT_KEYS, CLIENT_COUNT, puts);
            double cpu = cluster.cpuSeconds();
            LoadRun.scatter(clients, Operation.PUT, PUT_KEYS, CLIENT_COUNT, puts);
            site.recordMeasure(Measure.EARLY_PUT_CPU, (cluster.cpuSeconds() - cpu) * 1e6 / puts);
        }
    }

    private void measureLightLoad(TrialEnvironment site, ServerCluster cluster) {
        Duration warmup = Duration.ofSeconds(durationS).dividedBy(4);
        TrialEnvironment.LoadCost fixed = runLoad(site, cluster, Operation.PUT, rate, warmup);
        site.recordMeasure(Measure.LIGHT_PUT_CPU, fixed.cpuMsPerRequest() * 1e3);
        site.recordMeasure(Measure.LIGHT_PUT_P99, fixed.load().millisAt(99));
        // A put takes longer at a follower than at the leader, so average over all members.
        LoadPlan lone = new LoadPlan(Operation.PUT, PUT_KEYS, 1, 0, warmup.dividedBy(4), warmup);
        double sumNs = 0;
        for (String endpoint : cluster.endpoints()) {
            try (Clients client = site.connect(List.of(endpoint), 1)) {
                sumNs += site.requireFewFailures(LoadRun.of(client, lone, () -> { }))
                        .latencies().getMean();
            }
        }
        site.recordMeasure(Measure.LONE_PUT_TIME, sumNs / 1e6 / cluster.endpoints().size());
    }

    private void measureGets(TrialEnvironment site, ServerCluster cluster) {
        fill(site, cluster);
        measureAfterWarmUp(site, cluster, Operation.GET, Measure.WARM_GET_CPU);
    }

    private void measureOtherRequests(TrialEnvironment site, ServerCluster cluster) {
        fill(site, cluster);
        measureAfterWarmUp(site, cluster, Operation.SERIALIZABLE, Measure.SERIALIZABLE_CPU);
        measureAfterWarmUp(site, cluster, Operation.RANGE, Measure.RANGE_CPU);
        measureAfterWarmUp(site, cluster, Operation.TXN, Measure.TXN_CPU);
    }

    private static void fill(TrialEnvironment site, ServerCluster cluster) {
        try (Clients clients = site.connect(cluster.endpoints(), CONNECTION_COUNT)) {
            new BulkLoad(clients, site.turn().progress()).keys(READ_KEYS);
        }
    }

    private void measureAfterWarmUp(TrialEnvironment site, ServerCluster cluster,
            Operation operation, Measure measure) {
        TrialEnvironment.LoadCost spent =
                runLoad(site, cluster, operation, 0, Duration.ofSeconds(warmupS));
        site.recordMeasure(measure, spent.cpuMsPerRequest() * 1e3);
    }

    private TrialEnvironment.LoadCost runLoad(TrialEnvironment site, ServerCluster cluster,
            Operation operation, int perSecond, Duration warmup) {
        KeySpace space = operation == Operation.PUT ? PUT_KEYS : READ_KEYS;
        LoadPlan plan = new LoadPlan(
                operation, space, CLIENT_COUNT, perSecond, warmup, Duration.ofSeconds(durationS));
        double[] before = new double[1];
        try (Clients clients = site.connect(cluster.endpoints(), CONNECTION_COUNT)) {
            LoadResult result = LoadRun.of(clients, plan, () -> before[0] = cluster.cpuSeconds());
            return new TrialEnvironment.LoadCost(site.requireFewFailures(result),
                    cluster.cpuSeconds() - before[0]);
        }
    }

    private void measureRenewals(TrialEnvironment site, ServerCluster cluster) {
        try (Clients clients = site.connect(cluster.endpoints(), CONNECTION_COUNT)) {
            LeaseRenewalLoad renewals = new LeaseRenewalLoad(clients, CLIENT_COUNT);
            renewals.run(Duration.ofSeconds(durationS).dividedBy(2));
            double cpu = cluster.cpuSeconds();
            long count = renewals.run(Duration.ofSeconds(durationS));
            site.recordMeasure(Measure.RENEWAL_CPU, (cluster.cpuSeconds() - cpu) * 1e6 / count);
        }
    }
}
