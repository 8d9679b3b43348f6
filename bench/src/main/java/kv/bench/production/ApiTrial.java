package kv.bench.production;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import kv.bench.contest.Measure;
import kv.bench.contest.ServerCluster;
import kv.bench.contest.ServerProcess;
import kv.bench.kube.ApiServer;
import kv.bench.kube.ApiStore;
import kv.bench.kube.KubeLoad;
import picocli.CommandLine.Option;

/// Sends a Kubernetes load through a real kube-apiserver for some minutes. Then measures rolling
/// restarts and leader kills under that load.
final class ApiTrial {

    private static final Duration AFTER_KILL = Duration.ofSeconds(9);

    @Option(names = "--kube-apiserver", description = "Path of kube-apiserver 1.34; without it, the"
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

    boolean possible() {
        return binary != null;
    }

    void run(Site site) throws IOException, InterruptedException {
        try (ServerCluster cluster = site.launch().healthy();
                ApiServer server = new ApiServer(
                        binary, site.newDirectory(), site.certificates(), cluster.endpoints())) {
            server.awaitReady();
            try (KubeLoad load = new KubeLoad(new ApiStore(server))) {
                site.attempt(List.of(() -> early(site, cluster, load),
                        () -> late(site, cluster, load), () -> roll(site, cluster, load),
                        () -> kill(site, cluster, load), load::verify));
            }
        }
    }

    private void early(Site site, ServerCluster cluster, KubeLoad load)
            throws InterruptedException {
        cluster.pause(Duration.ofSeconds(minuteS));
        Site.Spent second = site.observe(cluster, load, Duration.ofSeconds(minuteS));
        site.read(Measure.API_CPU, second.cpuMillis());
        site.read(Measure.API_P99, second.load().millisAt(99));
        site.read(Measure.API_RSS, cluster.largestMegabytes());
    }

    private void late(Site site, ServerCluster cluster, KubeLoad load) throws InterruptedException {
        if (lateS > 0) {
            cluster.pause(Duration.ofSeconds(3L * minuteS));
            Site.Spent late = site.observe(cluster, load, Duration.ofSeconds(lateS));
            site.read(Measure.API_LATE_CPU, late.cpuMillis());
            site.read(Measure.API_LATE_P99, late.load().millisAt(99));
            site.read(Measure.API_LATE_RSS, cluster.largestMegabytes());
        }
    }

    /// Restarts all members one after another. The leader goes first, so that the leader changes at
    /// the same point of each rolling restart.
    private void roll(Site site, ServerCluster cluster, KubeLoad load)
            throws IOException, InterruptedException {
        for (int roll = 0; roll < rolls; roll++) {
            List<ServerProcess> members = new ArrayList<>(cluster.members());
            ServerProcess leader = cluster.leader();
            members.remove(leader);
            members.addFirst(leader);
            site.report(load.window().writes());
            for (ServerProcess member : members) {
                member.stop();
                cluster.revive(member);
                cluster.pause(Duration.ofSeconds(settleS));
            }
            KubeLoad.Window window = load.window();
            site.report(window.writes());
            site.read(Measure.ROLLING_GAP, window.longestGap() * 1e3);
            site.read(Measure.ROLLING_SLOWEST, window.writes().millisAt(100));
            site.read(Measure.ROLLING_FAILED, window.writes().failures());
        }
    }

    /// Kills the leader repeatedly. The measurement after each kill lasts until a write that was
    /// lost with the leader would have timed out.
    private void kill(Site site, ServerCluster cluster, KubeLoad load)
            throws IOException, InterruptedException {
        List<KubeLoad.Window> windows = new ArrayList<>();
        for (int i = 0; i < kills; i++) {
            ServerProcess leader = cluster.leader();
            load.window();
            leader.kill();
            cluster.members().stream().filter(other -> other != leader).findFirst().orElseThrow()
                    .pause(AFTER_KILL.toMillis());
            windows.add(load.window());
            cluster.revive(leader);
            cluster.pause(Duration.ofSeconds(settleS));
        }
        if (kills > 0) {
            FailoverTrial.read(site, windows, List.of(Measure.API_FAILOVER_GAP,
                    Measure.API_FAILOVER_LONGEST, Measure.API_FAILOVER_SLOWEST,
                    Measure.API_FAILOVER_FAILED));
        }
    }
}
