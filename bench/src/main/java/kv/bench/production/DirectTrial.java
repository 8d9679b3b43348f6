package kv.bench.production;

import java.io.IOException;
import java.time.Duration;
import kv.bench.contest.Measure;
import kv.bench.contest.ServerCluster;
import kv.bench.kube.KubeLoad;
import picocli.CommandLine.Option;

/// Sends the calls of kube-apiserver to one cluster, with 160 writes a second.
final class DirectTrial {

    @Option(names = "--direct", description = "Measured seconds of the direct load, after half as"
            + " many for warm-up.", defaultValue = "30")
    private int directS;

    void run(Site site) throws IOException, InterruptedException {
        Duration measured = Duration.ofSeconds(directS);
        try (ServerCluster cluster = site.launch().healthy();
                KubeLoad load = new KubeLoad(site.direct(cluster))) {
            cluster.pause(measured.dividedBy(2));
            Site.Spent spent = site.observe(cluster, load, measured);
            load.verify();
            site.read(Measure.DIRECT_CPU, spent.cpuMillis());
            site.read(Measure.DIRECT_P99, spent.load().millisAt(99));
            site.read(Measure.DIRECT_RSS, cluster.largestMegabytes());
        }
    }
}
