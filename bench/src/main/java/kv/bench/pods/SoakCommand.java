package kv.bench.pods;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.Function;
import kv.bench.contest.Contest;
import kv.bench.contest.Measure;
import kv.bench.contest.ServerCluster;
import kv.bench.contest.ServerProcess;
import kv.bench.load.LoadResult;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The command `bench soak`, which shows whether the members' memory, disk and open files level off
/// under a long load.
@Command(
        name = "soak",
        description = "Sends the load of pods to three members with TLS for a long time,"
                + " and prints whether their memory, disk and open files level off.",
        mixinStandardHelpOptions = true,
        defaultValueProvider = Contest.OnceOnDisk.class,
        showDefaultValues = true)
public final class SoakCommand implements Callable<Integer> {

    private static final int SAMPLE_INTERVAL_SECONDS = 5;
    private static final int SAMPLES_PER_LINE = 12;
    private static final String IN_USE_METRIC = "etcd_mvcc_db_total_size_in_use_in_bytes";
    private static final String TOTAL_SIZE_METRIC = "etcd_mvcc_db_total_size_in_bytes";

    @Mixin
    private Contest contest;

    @Option(names = "--hours", description = "Hours of load; one if no time is given.")
    private double hours;

    @Option(names = "--minutes", description = "Minutes of load, added to the hours.")
    private double minutes;

    @Option(names = "--pods", description = "Number of pods.", defaultValue = "150000")
    private int pods;

    @Option(names = "--sizes", description = PodSizes.HELP, defaultValue = "equal")
    private PodSizes sizes;

    @Option(names = "--rate", description = "Writes a second.", defaultValue = "500")
    private int rate;

    @Mixin
    private CompactionPeriodOption period;

    @Spec
    private CommandSpec spec;

    /// One member's peaks of memory, disk space and open files in each quarter of the run.
    private record Usage(ServerProcess member, QuarterPeaks memory, QuarterPeaks disk,
            QuarterPeaks openFiles, QuarterPeaks inUse, QuarterPeaks engine) {

        Usage(ServerProcess member) {
            this(member, new QuarterPeaks(), new QuarterPeaks(), new QuarterPeaks(),
                    new QuarterPeaks(), new QuarterPeaks());
        }

        void sample(int quarter) throws IOException, InterruptedException {
            memory.add(quarter, member.costs().rssMegabytes());
            disk.add(quarter, member.diskMegabytes());
            openFiles.add(quarter, member.costs().openFiles());
            inUse.add(quarter, megabytes(IN_USE_METRIC));
            engine.add(quarter, megabytes(TOTAL_SIZE_METRIC));
        }

        double megabytes(String metric) throws InterruptedException {
            return member.metric(metric).orElse(Double.NaN) / (1 << 20);
        }

        /// Formats the member's disk use. The storage engine's size is shown separately, because
        /// the total also includes the write-ahead log.
        String diskSummary() throws IOException, InterruptedException {
            double used = megabytes(IN_USE_METRIC);
            double all = megabytes(TOTAL_SIZE_METRIC);
            return String.format(Locale.ROOT, "in use %,.0f MB, engine %,.0f MB (%.2f times),"
                    + " disk %,.0f MB", used, all, all / used, member.diskMegabytes());
        }
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        CommandLine command = spec.commandLine();
        return contest.run(command.getOut(), command.getErr(), this::run);
    }

    private void run(Contest.Turn turn) throws IOException, InterruptedException {
        PodTestbed.Size size =
                new PodTestbed.Size(ServerCluster.MEMBERS, pods, sizes, period.seconds());
        try (PodTestbed testbed = PodTestbed.start(turn, turn.directory(), size)) {
            testbed.fill();
            List<Usage> members = testbed.cluster().members().stream().map(Usage::new).toList();
            testbed.startLoad(rate);
            for (int number = 0; number < QuarterPeaks.COUNT; number++) {
                runQuarter(testbed, members, number);
            }
            turn.progress().accept("  the highest value of each quarter:");
            show(turn, members, "RSS, MB", Usage::memory, Measure.SOAK_RSS);
            show(turn, members, "disk, MB", Usage::disk, Measure.SOAK_DISK);
            show(turn, members, "engine, MB", Usage::engine);
            show(turn, members, "in use, MB", Usage::inUse);
            show(turn, members, "open files", Usage::openFiles, Measure.SOAK_FILES);
            testbed.load().stopAndVerify();
            testbed.verify();
        }
        Contest.wipe(turn.directory());
    }

    private void runQuarter(PodTestbed testbed, List<Usage> members, int number)
            throws IOException, InterruptedException {
        double allMinutes = hours + minutes > 0 ? 60 * hours + minutes : 60;
        int samples =
                (int) Math.ceil(allMinutes * 60 / QuarterPeaks.COUNT / SAMPLE_INTERVAL_SECONDS);
        CostMeter whole = testbed.startMeter();
        LoadResult all = testbed.load().takeWindow();
        for (int left = samples; left > 0; left -= SAMPLES_PER_LINE) {
            CostMeter meter = testbed.startMeter();
            for (int i = 0; i < Math.min(left, SAMPLES_PER_LINE); i++) {
                testbed.load().run(SAMPLE_INTERVAL_SECONDS);
                for (Usage usage : members) {
                    usage.sample(number);
                }
            }
            LoadResult writes = testbed.load().takeWindow();
            all = all.plus(writes);
            testbed.progress().accept(String.format(Locale.ROOT, "    RSS %,.0f MB; m0: %s; %s",
                    testbed.cluster().largestMegabytes(), members.getFirst().diskSummary(),
                    meter.costPerWrite(writes)));
        }
        testbed.progress().accept("  quarter " + (number + 1) + ": " + whole.costPerWrite(all));
    }

    private static void show(Contest.Turn turn, List<Usage> members, String title,
            Function<Usage, QuarterPeaks> quantity) {
        for (int i = 0; i < members.size(); i++) {
            turn.progress().accept(String.format(
                    Locale.ROOT, "  m%d %-12s %s", i, title, quantity.apply(members.get(i))));
        }
    }

    private static void show(Contest.Turn turn, List<Usage> members, String title,
            Function<Usage, QuarterPeaks> quantity, Measure measure) {
        show(turn, members, title, quantity);
        turn.read(measure, members.stream().map(quantity)
                .mapToDouble(QuarterPeaks::lastPeak).max().orElseThrow());
    }
}
