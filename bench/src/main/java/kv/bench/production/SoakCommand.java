package kv.bench.production;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.Function;
import kv.bench.contest.Contest;
import kv.bench.contest.Measure;
import kv.bench.contest.ServerCluster;
import kv.bench.contest.ServerProcess;
import kv.bench.kube.KubeLoad;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The command `bench soak`, which shows whether the members level off under a long direct load.
@Command(
        name = "soak",
        description = "Sends the calls of kube-apiserver to three members with TLS for a long time,"
                + " and prints whether their memory, disk and open files level off.",
        mixinStandardHelpOptions = true,
        defaultValueProvider = SoakCommand.Once.class,
        showDefaultValues = true)
public final class SoakCommand implements Callable<Integer> {

    private static final Duration SAMPLE_EVERY = Duration.ofSeconds(5);

    @Mixin
    private Contest contest;

    @Option(names = "--hours", description = "Hours of load; one if no time is given.")
    private double hours;

    @Option(names = "--minutes", description = "Minutes of load, added to the hours.")
    private double minutes;

    @Option(names = "--scale", description = "Multiplies the 160 writes a second, and the objects.",
            defaultValue = "1")
    private int scale;

    @Spec
    private CommandSpec spec;

    /// Runs each server once by default.
    static final class Once extends Contest.OnDisk {

        @Override
        public String defaultValue(ArgSpec argument) {
            return argument instanceof OptionSpec option && option.longestName().equals("--rounds")
                    ? "0" : super.defaultValue(argument);
        }
    }

    /// What one member uses.
    private record Usage(ServerProcess member, Quarters memory, Quarters disk, Quarters files) {

        Usage(ServerProcess member) {
            this(member, new Quarters(), new Quarters(), new Quarters());
        }

        void sample(int quarter) throws IOException, InterruptedException {
            memory.add(quarter, member.costs().rssMegabytes());
            disk.add(quarter, member.diskMegabytes());
            files.add(quarter, member.costs().openFiles());
        }
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        CommandLine command = spec.commandLine();
        return contest.run(command.getOut(), command.getErr(), Site.of(this::run));
    }

    private void run(Site site) throws IOException, InterruptedException {
        double allMinutes = hours + minutes > 0 ? 60 * hours + minutes : 60;
        Duration quarter = Duration.ofMillis((long) (allMinutes * 60_000 / Quarters.COUNT));
        // Events begin to expire within the first quarter, or the data itself would grow.
        try (ServerCluster cluster = site.launch().healthy();
                var load = new KubeLoad(site.direct(cluster, quarter.dividedBy(2)), scale, 0)) {
            List<Usage> members = cluster.members().stream().map(Usage::new).toList();
            for (int number = 0; number < Quarters.COUNT; number++) {
                double cpu = cluster.cpuSeconds();
                sample(cluster, members, number, quarter);
                var spent = new Site.Spent(load.window().writes(), cluster.cpuSeconds() - cpu);
                site.report(spent.load());
                site.turn().progress().accept(String.format(Locale.ROOT,
                        "  quarter %d: %,d writes, p99 %.1f ms, CPU %.2f ms for each, RSS %.0f MB",
                        number + 1, spent.load().answered(), spent.load().millisAt(99),
                        spent.cpuMillis(), cluster.largestMegabytes()));
            }
            site.turn().progress().accept("  the highest value of each quarter:");
            show(site, members, "RSS, MB", Usage::memory, Measure.SOAK_RSS);
            show(site, members, "disk, MB", Usage::disk, Measure.SOAK_DISK);
            show(site, members, "open files", Usage::files, Measure.SOAK_FILES);
            load.verify();
            site.turn().progress().accept("  nothing was lost");
        }
    }

    private static void sample(ServerCluster cluster, List<Usage> members, int number,
            Duration quarter) throws IOException, InterruptedException {
        long endNs = System.nanoTime() + quarter.toNanos();
        do {
            cluster.pause(Duration.ofNanos(
                    Math.min(SAMPLE_EVERY.toNanos(), endNs - System.nanoTime())));
            for (Usage usage : members) {
                usage.sample(number);
            }
        } while (System.nanoTime() < endNs);
    }

    private static void show(Site site, List<Usage> members, String title,
            Function<Usage, Quarters> quantity, Measure measure) {
        for (int i = 0; i < members.size(); i++) {
            site.turn().progress().accept(String.format(
                    Locale.ROOT, "  m%d %-12s %s", i, title, quantity.apply(members.get(i))));
        }
        site.read(measure,
                members.stream().map(quantity).mapToDouble(Quarters::last).max().orElseThrow());
    }
}
