package kv.bench.kube;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import kv.api.spi.client.ClientTls;
import kv.bench.load.LoadResult;
import kv.bench.process.ProcessCosts;
import picocli.CommandLine.Command;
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

    @Option(names = "--endpoints", description = "Client addresses of the members.", split = ",",
            required = true)
    private List<String> endpoints;

    @Option(names = "--cacert", description = "Certificate of the authority.")
    private Optional<Path> authority = Optional.empty();

    @Option(names = "--cert", description = "Certificate of the client.")
    private Optional<Path> certificate = Optional.empty();

    @Option(names = "--key", description = "Key of the client.")
    private Optional<Path> key = Optional.empty();

    @Option(names = "--scale", description = "Multiplies the 160 writes a second, and the objects.",
            defaultValue = "1")
    private int scale;

    @Option(names = "--clients", description = "Writes in flight in a closed loop; 0 keeps the"
            + " fixed rate.", defaultValue = "0")
    private int clients;

    @Option(names = "--duration", description = "Seconds of load.", defaultValue = "60")
    private int durationS;

    @Option(names = "--every", description = "Seconds between two lines.", defaultValue = "10")
    private int everyS;

    @Option(names = "--pids", description = "Process ids of the members, for their CPU time.",
            split = ",")
    private List<Long> pids = List.of();

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws InterruptedException {
        if (scale < 1 || everyS < 1) {
            throw new IllegalArgumentException("--scale and --every must be at least 1");
        }
        PrintWriter out = spec.commandLine().getOut();
        ClientTls tls = new ClientTls(certificate, key, authority, false);
        try (KubeLoad load = new KubeLoad(
                new DirectStore(endpoints, tls, Duration.ofHours(1)), scale, clients)) {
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
        return pids.stream().mapToDouble(pid -> new ProcessCosts(pid).cpuSeconds()).sum();
    }

    private String line(KubeLoad.Window window, double cpuSeconds) {
        LoadResult writes = window.writes();
        return String.format(Locale.ROOT,
                "%,.0f writes/s, p50 %.2f ms, p99 %.2f ms, longest gap %.3f s",
                writes.throughput(), writes.millisAt(50), writes.millisAt(99), window.longestGap())
                + (pids.isEmpty() ? "" : String.format(
                        Locale.ROOT, ", CPU %.3f ms", cpuSeconds * 1e3 / writes.answered()))
                + (writes.failure() == null ? "" : "; " + writes.failures()
                        + " failed, the first with: " + writes.failure().getMessage());
    }
}
