package kv.bench.pods;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.concurrent.Callable;
import kv.bench.kube.ExternalClusterOptions;
import kv.bench.load.LoadResult;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The command `bench send`, which sends the load of `pods` to a running cluster.
@Command(
        name = "send",
        description = "Sends the load of pods to a running cluster that nobody else writes to. It"
                + " creates the objects that are missing in /bench/, and compacts the history.",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        showDefaultValues = true)
public final class SendCommand implements Callable<Integer> {

    @Mixin
    private ExternalClusterOptions cluster;

    @Option(names = "--pods", description = "Number of pods.", defaultValue = "150000")
    private int pods;

    @Option(names = "--sizes", description = PodSizes.HELP, defaultValue = "equal")
    private PodSizes sizes;

    @Option(names = "--rate", description = "Writes a second; 0 for the highest rate.")
    private int rate;

    @Option(names = "--duration", description = "Seconds of load; 0 only fills and lists.",
            defaultValue = "60")
    private int durationS;

    @Option(names = "--every", description = "Seconds between two lines.", defaultValue = "10")
    private int everyS;

    @Option(names = "--lists", description = "Lists of all pods after the load.")
    private int lists;

    @Mixin
    private CompactionPeriodOption period;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (everyS < 1) {
            throw new IllegalArgumentException("--every must be at least 1");
        }
        PrintWriter out = spec.commandLine().getOut();
        try (var connections = new ApiServerConnections(cluster.endpoints(), cluster.tls())) {
            PodLoad load = new PodLoad(connections, pods, sizes, period.seconds());
            CostMeter filling = new CostMeter(cluster.costs());
            load.fill(out::println);
            out.println(costLine("filled", filling));
            if (durationS > 0) {
                runWrites(load, out);
            }
            for (int i = 0; i < lists; i++) {
                CostMeter listing = new CostMeter(cluster.costs());
                load.listPods();
                out.println(costLine("listed", listing));
            }
            load.verify(0);
        }
        out.println("nothing was lost, and no watcher was cancelled");
        return 0;
    }

    private void runWrites(PodLoad load, PrintWriter out) throws InterruptedException {
        load.start(rate);
        CostMeter whole = new CostMeter(cluster.costs());
        LoadResult all = load.takeWindow();
        for (int left = durationS; left > 0; left -= everyS) {
            CostMeter meter = new CostMeter(cluster.costs());
            load.run(Math.min(left, everyS));
            LoadResult writes = load.takeWindow();
            out.println(meter.costPerWrite(writes));
            all = all.plus(writes);
        }
        load.stopAndVerify();
        out.println("in all: " + whole.costPerWrite(all));
    }

    private String costLine(String done, CostMeter meter) {
        String cpu = cluster.costs().isEmpty() ? ""
                : String.format(Locale.ROOT, ", CPU %.2f s", meter.cpuSeconds());
        return String.format(Locale.ROOT, "%s in %.2f s%s; generator %.2f s",
                done, meter.elapsedSeconds(), cpu, meter.generatorCpuSeconds());
    }
}
