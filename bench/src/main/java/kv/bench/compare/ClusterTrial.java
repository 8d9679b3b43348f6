package kv.bench.compare;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import kv.bench.contest.Contest;
import kv.bench.contest.Measure;
import kv.bench.contest.ServerCluster;
import kv.bench.load.Clients;
import kv.bench.load.KeySpace;
import kv.bench.load.LoadPlan;
import kv.bench.load.LoadResult;
import kv.bench.load.LoadRun;
import kv.bench.load.Operation;

/// Measures a cluster of three members: writes, reads from followers, and failures of the leader.
/// The first load has no warm-up, so it shows the cost of a program that has just started. An
/// instance is used for one run, by one thread.
final class ClusterTrial {

    private static final int CONNECTIONS = 12;

    /// A load is accepted if at most one in this many requests fails.
    private static final int BEARABLE = 10;

    private final TrialSettings settings;
    private final int clients;
    private final int kills;
    private final Contest.Turn turn;
    private final KeySpace space;

    /// @param clients number of concurrent requests
    /// @param kills number of times that the leader is killed
    ClusterTrial(TrialSettings settings, int clients, int kills, Contest.Turn turn) {
        this.settings = settings;
        this.clients = clients;
        this.kills = kills;
        this.turn = turn;
        this.space = new KeySpace(settings.keys(), settings.keyBytes(), settings.valueBytes());
    }

    void run() throws IOException, InterruptedException {
        try (ServerCluster cluster = ServerCluster.start(turn.binary(), turn.directory())) {
            if (settings.counted().isPositive()) {
                write(cluster);
                readAtFollowers(cluster);
            }
            killLeaders(cluster);
        }
        Contest.wipe(turn.directory());
    }

    private void write(ServerCluster cluster) throws InterruptedException {
        List<String> all = cluster.endpoints();
        Observed first = load(cluster, all, Operation.PUT, Duration.ZERO);
        turn.read(Measure.CLUSTER_FIRST_CPU, first.microsPerOperation());
        turn.read(Measure.CLUSTER_FIRST_RATE, first.load().throughput());
        try (Clients connected = Clients.connect(all, CONNECTIONS)) {
            LoadRun.fill(connected, space, clients);
        }
        Observed puts = load(cluster, all, Operation.PUT, settings.warmup());
        turn.read(Measure.CLUSTER_PUT_CPU, puts.microsPerOperation());
        turn.read(Measure.CLUSTER_PUT_RATE, puts.load().throughput());
        turn.read(Measure.CLUSTER_PUT_P99, puts.load().millisAt(99));
    }

    private void readAtFollowers(ServerCluster cluster) throws InterruptedException {
        List<String> followers = cluster.endpointsWithout(cluster.leader());
        Observed gets = load(cluster, followers, Operation.GET, settings.warmup());
        turn.read(Measure.FOLLOWER_GET_CPU, gets.microsPerOperation());
        turn.read(Measure.FOLLOWER_GET_RATE, gets.load().throughput());
        turn.read(Measure.FOLLOWER_GET_P99, gets.load().millisAt(99));
        Observed local = load(cluster, followers, Operation.SERIALIZABLE, settings.warmup());
        turn.read(Measure.FOLLOWER_SERIALIZABLE_CPU, local.microsPerOperation());
        turn.read(Measure.FOLLOWER_SERIALIZABLE_RATE, local.load().throughput());
        turn.read(Measure.FOLLOWER_SERIALIZABLE_P99, local.load().millisAt(99));
    }

    private void killLeaders(ServerCluster cluster) throws IOException, InterruptedException {
        double longest = 0;
        for (int i = 0; i < kills; i++) {
            double gap = Failover.of(cluster, space);
            turn.read(Measure.FAILOVER_GAP, gap);
            longest = Math.max(longest, gap);
        }
        if (kills > 0) {
            turn.read(Measure.FAILOVER_LONGEST, longest);
        }
    }

    private Observed load(ServerCluster cluster, List<String> endpoints, Operation operation,
            Duration warmup) {
        LoadPlan plan = new LoadPlan(operation, space, clients, 0, warmup, settings.counted());
        double[] before = new double[1];
        try (Clients connected = Clients.connect(endpoints, CONNECTIONS)) {
            LoadResult result =
                    LoadRun.of(connected, plan, () -> before[0] = cluster.cpuSeconds());
            double cpuSeconds = cluster.cpuSeconds() - before[0];
            judge(result);
            return new Observed(result, cpuSeconds);
        }
    }

    /// Prints the failed requests of a load, or fails if there are too many. If the leader changes
    /// during a load, the requests in progress fail.
    private void judge(LoadResult result) {
        if (result.failure() != null) {
            turn.progress().accept(String.format(Locale.ROOT, "  %,d failed, the first with: %s",
                    result.failures(), result.failure().getMessage()));
            if (result.failures() > result.answered() / BEARABLE) {
                throw result.failure();
            }
        }
    }

    /// A load, and the CPU time of all members during its measured part.
    private record Observed(LoadResult load, double cpuSeconds) {

        double microsPerOperation() {
            return cpuSeconds * 1e6 / load.answered();
        }
    }
}
