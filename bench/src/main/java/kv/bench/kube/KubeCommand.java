package kv.bench.kube;

import java.io.PrintWriter;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import kv.bench.load.LoadResult;
import kv.bench.process.ProcessCosts;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The command `bench kube`, which sends the calls of kube-apiserver to a running cluster.
@Command(
        name = "kube",
        description = "Sends the calls of kube-apiserver to a running cluster, and checks that"
                + " nothing is lost. It compacts the cluster's history and leaves keys in /bench/.",
        mixinStandardHelpOptions = true,
        showDefaultValues = true)
public final class KubeCommand implements Callable<Integer> {

    @Mixin
    private RunningCluster cluster;

    @Option(names = "--duration", description = "Seconds of load.", defaultValue = "60")
    private int durationS;

    @Option(names = "--every", description = "Seconds between two lines.", defaultValue = "10")
    private int everyS;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws InterruptedException {
        if (everyS < 1) {
            throw new IllegalArgumentException("--every must be at least 1");
        }
        PrintWriter out = spec.commandLine().getOut();
        try (KubeLoad load = new KubeLoad(new DirectStore(cluster.endpoints(), cluster.tls()))) {
            for (int left = durationS; left > 0; left -= everyS) {
                double cpu = cpuSeconds();
                TimeUnit.SECONDS.sleep(Math.min(left, everyS));
                out.println(line(load.window(), cpuSeconds() - cpu));
            }
            load.verify();
        }
        out.println("nothing was lost");
        return 0;
    }

    private double cpuSeconds() {
        return cluster.costs().stream().mapToDouble(ProcessCosts::cpuSeconds).sum();
    }

    private String line(KubeLoad.Window window, double cpuSeconds) {
        LoadResult writes = window.writes();
        return String.format(Locale.ROOT,
                "%,.0f writes/s, p50 %.2f ms, p99 %.2f ms, longest gap %.3f s",
                writes.throughput(), writes.millisAt(50), writes.millisAt(99), window.longestGap())
                + (cluster.costs().isEmpty() ? "" : String.format(
                        Locale.ROOT, ", CPU %.3f ms", cpuSeconds * 1e3 / writes.answered()))
                + (writes.failure() == null ? "" : "; " + writes.failures()
                        + " failed, the first with: " + writes.failure().getMessage());
    }
}
