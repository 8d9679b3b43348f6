package kv.bench.production;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import kv.bench.contest.Measure;
import kv.bench.contest.ServerCluster;
import kv.bench.contest.ServerProcess;
import kv.bench.kube.KubeLoad;
import kv.bench.load.Clients;
import picocli.CommandLine.Option;

/// Measures what the clients of the other members notice when the leader is killed, or goes silent.
/// Used by one thread.
final class FailoverTrial {

    private static final Duration LOAD_BEFORE_FAILURE = Duration.ofSeconds(1);
    private static final Duration MIN_LOAD_AFTER_FAILURE = Duration.ofMillis(500);

    @Option(names = "--kills", description = "Failures of the leader, in the groups failover and"
            + " silent.", defaultValue = "20")
    private int kills;

    void measureKilledLeader(TrialEnvironment env) throws IOException, InterruptedException {
        List<KubeLoad.Window> writes = new ArrayList<>();
        try (ServerCluster cluster = env.launchCluster().healthy()) {
            for (int i = 0; i < kills; i++) {
                ServerProcess leader = cluster.leader();
                try (Clients clients = env.connect(cluster.endpointsWithout(leader), 2)) {
                    var load = new FailoverLoad(clients);
                    runAcrossFailure(load, leader::kill);
                    writes.add(load.writes().takeWindow());
                }
                cluster.revive(leader);
            }
        }
        recordMeasures(env, writes, List.of(Measure.FAILOVER_GAP, Measure.FAILOVER_LONGEST,
                Measure.FAILOVER_SLOWEST, Measure.FAILOVER_FAILED));
    }

    /// Measures the failover after the leader is suspended with SIGSTOP. Its connections stay open,
    /// as do those of a machine that has lost power.
    void measureSilentLeader(TrialEnvironment env) throws IOException, InterruptedException {
        List<KubeLoad.Window> writes = new ArrayList<>();
        List<KubeLoad.Window> renewals = new ArrayList<>();
        try (ServerCluster cluster = env.launchCluster().healthy()) {
            for (int i = 0; i < kills; i++) {
                ServerProcess leader = cluster.leader();
                try (Clients clients = env.connect(cluster.endpointsWithout(leader), 2)) {
                    var load = new FailoverLoad(clients);
                    load.addRenewals();
                    runAcrossFailure(load, () -> leader.signal("STOP"));
                    writes.add(load.writes().takeWindow());
                    renewals.add(load.renewals().takeWindow());
                }
                cluster.resume();
            }
        }
        recordMeasures(env, writes, List.of(Measure.SILENT_GAP, Measure.SILENT_LONGEST,
                Measure.SILENT_SLOWEST, Measure.SILENT_FAILED));
        env.recordMeasure(Measure.SILENT_SLOWEST_RENEWAL, medianOfSlowestMs(renewals));
        env.recordMeasure(Measure.SILENT_FAILED_RENEWALS, meanFailures(renewals));
    }

    /// Records four measures from one window per leader failure: the median and the maximum of the
    /// longest time without a write, the median latency of the slowest write, and the mean number
    /// of failed writes.
    static void recordMeasures(TrialEnvironment env, List<KubeLoad.Window> windows,
            List<Measure> rows) {
        List<Double> gapsMs =
                windows.stream().map(window -> window.longestGapSeconds() * 1e3).toList();
        env.recordMeasure(rows.get(0), TrialEnvironment.median(gapsMs));
        env.recordMeasure(rows.get(1), gapsMs.stream().reduce(0.0, Math::max));
        env.recordMeasure(rows.get(2), medianOfSlowestMs(windows));
        env.recordMeasure(rows.get(3), meanFailures(windows));
    }

    private static double medianOfSlowestMs(List<KubeLoad.Window> windows) {
        return TrialEnvironment.median(
                windows.stream().map(window -> window.writes().millisAt(100)).toList());
    }

    private static double meanFailures(List<KubeLoad.Window> windows) {
        return windows.stream().mapToLong(window -> window.writes().failures())
                .average().orElseThrow();
    }

    /// Runs the load while `failure` makes the leader fail. Afterwards, the load's current
    /// measurement windows cover the failure and all requests that it has delayed.
    private static void runAcrossFailure(FailoverLoad load, TrialEnvironment.Step failure)
            throws IOException, InterruptedException {
        load.run(LOAD_BEFORE_FAILURE);
        load.writes().takeWindow();
        load.renewals().takeWindow();
        // Cause the failure on another thread, so that the requests continue meanwhile.
        var failed = new FutureTask<Void>(() -> {
            failure.run();
            return null;
        });
        Thread.ofPlatform().start(failed);
        load.run(MIN_LOAD_AFTER_FAILURE);
        try {
            failed.get();
        } catch (ExecutionException e) {
            throw new IOException("the leader could not be made to fail", e.getCause());
        }
    }
}
