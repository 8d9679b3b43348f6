package kv.bench.production;

import java.io.IOException;
import java.time.Duration;
import kv.bench.contest.Measure;
import kv.bench.contest.ServerCluster;
import kv.bench.kube.KubeLoad;
import picocli.CommandLine.Option;

/// Sends the calls of kube-apiserver to one cluster: at their usual rate, as fast as possible, and
/// at a multiple of the usual rate. That comes last, because it may leave a server overloaded.
final class DirectTrial {

    private static final int CLIENTS = 100;
    private static final Duration EVENT_TTL = Duration.ofHours(1);

    @Option(names = "--direct", description = "Measured seconds at each fixed rate of the direct"
            + " load, after half as many for warm-up; 0 skips both.", defaultValue = "30")
    private int directS;

    @Option(names = "--scale", description = "The second rate, as a multiple of the usual one;"
            + " 0 skips it.", defaultValue = "10")
    private int scale;

    @Option(names = "--highest", description = "Measured seconds of the closed loop, after as many"
            + " for warm-up; 0 skips it.", defaultValue = "10")
    private int highestS;

    void run(Site site) throws IOException, InterruptedException {
        try (ServerCluster cluster = site.launch().healthy()) {
            if (directS > 0) {
                Site.Spent usual = load(site, cluster, 1, 0);
                site.read(Measure.DIRECT_CPU, usual.cpuMillis());
                site.read(Measure.DIRECT_P99, usual.load().millisAt(99));
                site.read(Measure.DIRECT_RSS, cluster.largestMegabytes());
            }
            if (highestS > 0) {
                Site.Spent highest = load(site, cluster, 1, CLIENTS);
                site.read(Measure.HIGHEST_RATE, highest.load().throughput());
                site.read(Measure.HIGHEST_CPU, highest.cpuMillis() * 1e3);
            }
            if (directS > 0 && scale > 0) {
                Site.Spent scaled = load(site, cluster, scale, 0);
                site.read(Measure.SCALED_RATE, scaled.load().throughput());
                site.read(Measure.SCALED_CPU, scaled.cpuMillis());
                site.read(Measure.SCALED_P99, scaled.load().millisAt(99));
                site.read(Measure.SCALED_RSS, cluster.largestMegabytes());
            }
        }
    }

    private Site.Spent load(Site site, ServerCluster cluster, int times, int clients)
            throws InterruptedException {
        Duration measured = Duration.ofSeconds(clients > 0 ? highestS : directS);
        try (KubeLoad load = new KubeLoad(site.direct(cluster, EVENT_TTL), times, clients)) {
            cluster.pause(clients > 0 ? measured : measured.dividedBy(2));
            Site.Spent spent = times > 1 ? site.observeOverload(cluster, load, measured)
                    : site.observe(cluster, load, measured);
            load.verify();
            return spent;
        }
    }
}
