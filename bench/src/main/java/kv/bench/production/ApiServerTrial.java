package kv.bench.production;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import kv.bench.contest.Measure;
import kv.bench.contest.ServerCluster;
import kv.bench.contest.ServerProcess;
import kv.bench.kube.ApiServerProcess;
import kv.bench.kube.ApiServerStore;
import kv.bench.kube.KubeLoad;
import picocli.CommandLine.Option;

/// Sends a Kubernetes load through a real kube-apiserver for some minutes. Then measures rolling
/// restarts and leader kills under that load.
final class ApiServerTrial {

    private static final Duration WINDOW_AFTER_KILL = Duration.ofSeconds(9);

    @Option(names = "--kube-apiserver", description = "Path of kube-apiserver; without it, the"
            + " group apiserver is left out.")
    private Path binary;

    @Option(names = "--minute", description = "Seconds that count as a minute of its load.",
            defaultValue = "60")
    private int minuteS;

    @Option(names = "--late", description = "Measured seconds from the sixth minute on; 0 ends"
            + " after the second minute.", defaultValue = "60")
    private int lateS;

    @Option(names = "--rolls", description = "Rolling restarts of all members.", defaultValue = "1")
    private int rolls;

    @Option(names = "--settle", description = "Seconds between the return of a member and the next"
            + " restart or kill.", defaultValue = "2")
    private int settleS;

    @Option(names = "--api-kills", description = "Failures of the leader under it.",
            defaultValue = "5")
    private int kills;

    boolean hasBinary() {
        return binary != null;
    }

    void run(TrialEnvironment env) throws IOException, InterruptedException {
        try (ServerCluster cluster = env.launchCluster().healthy();
                ApiServerProcess server = new ApiServerProcess(
                        binary, env.newDirectory(), env.certificates(), cluster.endpoints())) {
            server.awaitReady();
            try (KubeLoad load = new KubeLoad(new ApiServerStore(server))) {
                env.runAll(List.of(() -> measureSecondMinute(env, cluster, load),
                        () -> measureFromSixthMinute(env, cluster, load),
                        () -> measureRollingRestarts(env, cluster, load),
                        () -> measureLeaderKills(env, cluster, load), load::verify));
            }
        }
    }

    private void measureSecondMinute(TrialEnvironment env, ServerCluster cluster, KubeLoad load)
            throws InterruptedException {
        cluster.pause(Duration.ofSeconds(minuteS));
        TrialEnvironment.LoadCost second =
                env.measureLoad(cluster, load, Duration.ofSeconds(minuteS));
        env.recordMeasure(Measure.API_CPU, second.cpuMsPerRequest());
        env.recordMeasure(Measure.API_P99, second.load().millisAt(99));
        env.recordMeasure(Measure.API_RSS, cluster.largestMegabytes());
    }

    private void measureFromSixthMinute(TrialEnvironment env, ServerCluster cluster, KubeLoad load)
            throws InterruptedException {
        if (lateS > 0) {
            cluster.pause(Duration.ofSeconds(3L * minuteS));
            TrialEnvironment.LoadCost late =
                    env.measureLoad(cluster, load, Duration.ofSeconds(lateS));
            env.recordMeasure(Measure.API_LATE_CPU, late.cpuMsPerRequest());
            env.recordMeasure(Measure.API_LATE_P99, late.load().millisAt(99));
            env.recordMeasure(Measure.API_LATE_RSS, cluster.largestMegabytes());
        }
    }

    /// Restarts all members one after another. The leader goes first, so that the leader changes at
    /// the same point of each rolling restart.
    private void measureRollingRestarts(TrialEnvironment env, ServerCluster cluster, KubeLoad load)
            throws IOException, InterruptedException {
        for (int roll = 0; roll < rolls; roll++) {
            List<ServerProcess> members = new ArrayList<>(cluster.members());
            ServerProcess leader = cluster.leader();
            members.remove(leader);
            members.addFirst(leader);
            env.reportFailures(load.takeWindow().writes());
            for (ServerProcess member : members) {
                member.stop();
                cluster.revive(member);
                cluster.pause(Duration.ofSeconds(settleS));
            }
            KubeLoad.Window window = load.takeWindow();
            env.reportFailures(window.writes());
            env.recordMeasure(Measure.ROLLING_GAP, window.longestGapSeconds() * 1e3);
            env.recordMeasure(Measure.ROLLING_SLOWEST, window.writes().millisAt(100));
            env.recordMeasure(Measure.ROLLING_FAILED, window.writes().failures());
        }
    }

    /// Kills the leader repeatedly. The measurement after each kill lasts until a write that was
    /// lost with the leader would have timed out.
    private void measureLeaderKills(TrialEnvironment env, ServerCluster cluster, KubeLoad load)
            throws IOException, InterruptedException {
        List<KubeLoad.Window> windows = new ArrayList<>();
        for (int i = 0; i < kills; i++) {
            ServerProcess leader = cluster.leader();
            load.takeWindow();
            leader.kill();
            cluster.members().stream().filter(other -> other != leader).findFirst().orElseThrow()
                    .pause(WINDOW_AFTER_KILL.toMillis());
            windows.add(load.takeWindow());
            cluster.revive(leader);
            cluster.pause(Duration.ofSeconds(settleS));
        }
        if (kills > 0) {
            FailoverTrial.recordMeasures(env, windows, List.of(Measure.API_FAILOVER_GAP,
                    Measure.API_FAILOVER_LONGEST, Measure.API_FAILOVER_SLOWEST,
                    Measure.API_FAILOVER_FAILED));
        }
    }
}
