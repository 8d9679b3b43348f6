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

    static final List<Group> GROUPS = List.of(Group.IDLE, Group.PUTS, Group.LIGHT, Group.RENEWALS,
            Group.WARM, Group.GETS, Group.OTHERS);

    private static final int CLIENTS = 100;
    private static final int CONNECTIONS = 12;
    private static final KeySpace KEYS = new KeySpace(100_000, 64, 256);
    /// The keys for reads. There are fewer than for puts, because all must be written first.
    private static final KeySpace READ = new KeySpace(10_000, 64, 256);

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

    void run(Site site, Set<Group> groups) throws IOException, InterruptedException {
        try (ServerCluster cluster = site.launch().healthy()) {
            Map<Group, Site.Step> steps = Map.of(
                    Group.IDLE, () -> idle(site, cluster),
                    Group.PUTS, () -> early(site, cluster),
                    Group.LIGHT, () -> light(site, cluster),
                    Group.RENEWALS, () -> renewals(site, cluster),
                    Group.WARM, () -> warm(site, cluster, Operation.PUT, Measure.WARM_PUT_CPU),
                    Group.GETS, () -> gets(site, cluster),
                    Group.OTHERS, () -> others(site, cluster));
            site.attempt(GROUPS.stream().filter(groups::contains).map(steps::get).toList());
        }
    }

    private void idle(Site site, ServerCluster cluster) throws InterruptedException {
        cluster.pause(Duration.ofSeconds(idleS));
        Map<String, Long> before = threadNanos(cluster);
        long from = System.nanoTime();
        cluster.pause(Duration.ofSeconds(idleS));
        long spentNs = threadNanos(cluster).entrySet().stream()
                .mapToLong(thread -> thread.getValue() - before.getOrDefault(thread.getKey(), 0L))
                .sum();
        site.read(Measure.IDLE_CPU, spentNs * 1e3 / (System.nanoTime() - from));
        site.read(Measure.EMPTY_RSS, cluster.largestMegabytes());
    }

    private static Map<String, Long> threadNanos(ServerCluster cluster) {
        Map<String, Long> all = new HashMap<>();
        cluster.members().forEach(member -> all.putAll(member.costs().threadNanos()));
        return all;
    }

    private void early(Site site, ServerCluster cluster) {
        try (Clients clients = site.connect(cluster.endpoints(), CONNECTIONS)) {
            LoadRun.scatter(clients, Operation.PUT, KEYS, CLIENTS, puts);
            double cpu = cluster.cpuSeconds();
            LoadRun.scatter(clients, Operation.PUT, KEYS, CLIENTS, puts);
            site.read(Measure.EARLY_PUT_CPU, (cluster.cpuSeconds() - cpu) * 1e6 / puts);
        }
    }

    private void light(Site site, ServerCluster cluster) {
        Duration warmup = Duration.ofSeconds(durationS).dividedBy(4);
        Site.Spent fixed = load(site, cluster, Operation.PUT, rate, warmup);
        site.read(Measure.LIGHT_PUT_CPU, fixed.cpuMillis() * 1e3);
        site.read(Measure.LIGHT_PUT_P99, fixed.load().millisAt(99));
        // A put takes longer at a follower than at the leader, so average over all members.
        LoadPlan lone = new LoadPlan(Operation.PUT, KEYS, 1, 0, warmup.dividedBy(4), warmup);
        double sumNs = 0;
        for (String endpoint : cluster.endpoints()) {
            try (Clients client = site.connect(List.of(endpoint), 1)) {
                sumNs += site.accept(LoadRun.of(client, lone, () -> { })).latencies().getMean();
            }
        }
        site.read(Measure.LONE_PUT_TIME, sumNs / 1e6 / cluster.endpoints().size());
    }

    private void gets(Site site, ServerCluster cluster) {
        fill(site, cluster);
        warm(site, cluster, Operation.GET, Measure.WARM_GET_CPU);
    }

    private void others(Site site, ServerCluster cluster) {
        fill(site, cluster);
        warm(site, cluster, Operation.SERIALIZABLE, Measure.SERIALIZABLE_CPU);
        warm(site, cluster, Operation.RANGE, Measure.RANGE_CPU);
        warm(site, cluster, Operation.TXN, Measure.TXN_CPU);
    }

    private static void fill(Site site, ServerCluster cluster) {
        try (Clients clients = site.connect(cluster.endpoints(), CONNECTIONS)) {
            new BulkLoad(clients, site.turn().progress()).keys(READ);
        }
    }

    private void warm(Site site, ServerCluster cluster, Operation operation, Measure measure) {
        Site.Spent spent = load(site, cluster, operation, 0, Duration.ofSeconds(warmupS));
        site.read(measure, spent.cpuMillis() * 1e3);
    }

    private Site.Spent load(
            Site site, ServerCluster cluster, Operation operation, int perSecond, Duration warmup) {
        KeySpace space = operation == Operation.PUT ? KEYS : READ;
        LoadPlan plan = new LoadPlan(
                operation, space, CLIENTS, perSecond, warmup, Duration.ofSeconds(durationS));
        double[] before = new double[1];
        try (Clients clients = site.connect(cluster.endpoints(), CONNECTIONS)) {
            LoadResult result = LoadRun.of(clients, plan, () -> before[0] = cluster.cpuSeconds());
            return new Site.Spent(site.accept(result), cluster.cpuSeconds() - before[0]);
        }
    }

    private void renewals(Site site, ServerCluster cluster) {
        try (Clients clients = site.connect(cluster.endpoints(), CONNECTIONS)) {
            Renewals renewals = new Renewals(clients, CLIENTS);
            renewals.run(Duration.ofSeconds(durationS).dividedBy(2));
            double cpu = cluster.cpuSeconds();
            long count = renewals.run(Duration.ofSeconds(durationS));
            site.read(Measure.RENEWAL_CPU, (cluster.cpuSeconds() - cpu) * 1e6 / count);
        }
    }
}
