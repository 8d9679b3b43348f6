package kv.bench.pods;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import kv.bench.contest.Contest;
import kv.bench.contest.Measure;
import kv.bench.contest.ServerCluster;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The command `bench pods`, which compares servers as the store of a large Kubernetes cluster.
@Command(
        name = "pods",
        description = "The default. Compares kvd with a peer as the store of 5,000 nodes and their"
                + " pods: three members, client and peer TLS, and a disk.",
        mixinStandardHelpOptions = true,
        defaultValueProvider = Contest.OnDisk.class,
        sortOptions = false,
        showDefaultValues = true)
public final class PodsCommand implements Callable<Integer> {

    /// The fraction of its highest write rate that the compared server can just sustain.
    private static final double SUSTAINABLE_RATE_FRACTION = 0.8;

    @Option(names = "--only", split = ",", paramLabel = "GROUP",
            description = "Groups of rows, separated by commas.",
            defaultValue = "highest,list,fixed,restart,replace,cold")
    private Set<Group> groups;

    @Option(names = "--pods", description = "Number of pods.", defaultValue = "150000")
    private int pods;

    @Option(names = "--sizes", description = PodSizes.HELP, defaultValue = "equal")
    private PodSizes sizes;

    @Option(names = "--quotas", description = "Covers all objects with 107 prefix quotas, only in"
            + " the cluster of --kvd.")
    private boolean quotas;

    @Option(names = "--rate", description = "Writes a second of the group fixed; restart,"
            + " replace and cold have half. 0 takes four fifths of the peer's highest rate.")
    private int rate;

    @Option(names = "--warmup", description = "Seconds at the highest rate after the filling.",
            defaultValue = "30")
    private int warmUpS;

    @Option(names = "--highest", description = "Seconds of a turn at the highest rate.",
            defaultValue = "60")
    private int highestS;

    @Option(names = "--fixed", description = "Seconds of a turn at the fixed rate.",
            defaultValue = "30")
    private int fixedS;

    @Mixin
    private CompactionPeriodOption period;

    @Mixin
    private Contest contest;

    @Spec
    private CommandSpec spec;

    private final List<PodTestbed> trimmedClusters = new ArrayList<>();

    private enum Group { HIGHEST, LIST, FIXED, RESTART, REPLACE, COLD }

    private interface Measurement {

        void run(Contest.Turn turn, PodTestbed testbed) throws IOException, InterruptedException;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        boolean learnsRate = groups.contains(Group.HIGHEST) && contest.hasPeer();
        if (!learnsRate && !EnumSet.of(Group.HIGHEST, Group.LIST).containsAll(groups)) {
            rate = fixedRate();
        }
        PodTestbed.Size size =
                new PodTestbed.Size(ServerCluster.MEMBERS, pods, sizes, period.seconds());
        CommandLine command = spec.commandLine();
        Path directory = contest.directory();
        int code;
        try (TestbedSwitcher switcher =
                new TestbedSwitcher(directory, PodLoad.UNLIMITED_RATE, warmUpS)) {
            switcher.defineQuotasIf(turn -> quotas && contest.isTurnOfKvd(turn));
            code = contest.compare(command.getOut(), command.getErr(), trials(switcher, size));
        }
        if (code == 0) {
            Contest.wipe(directory);
        }
        return code;
    }

    private List<Contest.Trial> trials(TestbedSwitcher switcher, PodTestbed.Size size) {
        List<Contest.Trial> trials = new ArrayList<>();
        if (groups.contains(Group.HIGHEST) || groups.contains(Group.LIST)) {
            trials.add(trial(switcher, size, Measure.PODS_HIGHEST_ELECTIONS,
                    this::measureHighestRateAndList));
        }
        if (groups.contains(Group.FIXED)) {
            trials.add(trial(switcher, size, Measure.PODS_FIXED_ELECTIONS, this::measureFixedRate));
        }
        if (groups.contains(Group.RESTART)) {
            trials.add(trial(switcher, size, Measure.PODS_RESTART_ELECTIONS, (turn, testbed) ->
                    turn.read(Measure.PODS_RESTART,
                            recovery(testbed).measure(FollowerRecovery.Kind.RESTART).seconds())));
        }
        if (groups.contains(Group.REPLACE)) {
            trials.add(trial(switcher, size, Measure.PODS_REPLACE_ELECTIONS, replacement(
                    FollowerRecovery.Kind.REPLACE, Measure.PODS_REPLACE,
                    Measure.PODS_REPLACE_P99)));
        }
        if (groups.contains(Group.COLD)) {
            trials.add(trial(switcher, size, Measure.PODS_COLD_ELECTIONS, replacement(
                    FollowerRecovery.Kind.REPLACE_COLD, Measure.PODS_COLD, Measure.PODS_COLD_P99)));
        }
        return trials;
    }

    private Measurement replacement(FollowerRecovery.Kind kind, Measure time, Measure p99) {
        return (turn, testbed) -> {
            FollowerRecovery.Result result = recovery(testbed).measure(kind);
            turn.read(time, result.seconds());
            turn.read(p99, result.p99Ms());
        };
    }

    /// Wraps a measurement in a trial that also counts the elections during it. Elections caused by
    /// suspending the cluster between two runs are not counted.
    private static Contest.Trial trial(TestbedSwitcher switcher, PodTestbed.Size size,
            Measure elections, Measurement measurement) {
        return turn -> {
            PodTestbed testbed = switcher.switchTo(turn, size);
            long term = testbed.highestTerm();
            measurement.run(turn, testbed);
            turn.read(elections, testbed.highestTerm() - term);
        };
    }

    private void measureHighestRateAndList(Contest.Turn turn, PodTestbed testbed)
            throws IOException, InterruptedException {
        if (groups.contains(Group.HIGHEST)) {
            CostMeter.CostPerWrite spent = testbed.measure(PodLoad.UNLIMITED_RATE, highestS);
            turn.read(Measure.PODS_HIGHEST_RATE, spent.writes().throughput());
            turn.read(Measure.PODS_HIGHEST_CPU, spent.cpuMillis());
            turn.read(Measure.PODS_HIGHEST_WRITTEN, spent.writtenKb());
            turn.read(Measure.PODS_HIGHEST_RSS, testbed.cluster().largestMegabytes());
            turn.read(Measure.PODS_HIGHEST_DISK, testbed.cluster().largestDiskMegabytes());
        }
        if (groups.contains(Group.LIST)) {
            CostMeter meter = testbed.startMeter();
            testbed.load().listPods();
            turn.read(Measure.PODS_LIST_TIME, meter.elapsedSeconds());
            turn.read(Measure.PODS_LIST_CPU, meter.cpuSeconds());
            turn.progress().accept(
                    String.format(Locale.ROOT, "  generator %.2f s", meter.generatorCpuSeconds()));
        }
    }

    private void measureFixedRate(Contest.Turn turn, PodTestbed testbed)
            throws IOException, InterruptedException {
        if (!trimmedClusters.contains(testbed)) {
            trimmedClusters.add(testbed);
            testbed.load().trimHistory(fixedRate());
        }
        CostMeter.CostPerWrite spent = testbed.measure(fixedRate(), fixedS);
        turn.read(Measure.PODS_FIXED_RATE, spent.writes().throughput());
        turn.read(Measure.PODS_FIXED_CPU, spent.cpuMillis());
        turn.read(Measure.PODS_FIXED_P99, spent.p99Ms());
        turn.read(Measure.PODS_FIXED_WRITTEN, spent.writtenKb());
        turn.read(Measure.PODS_RSS, testbed.cluster().largestMegabytes());
        turn.read(Measure.PODS_DISK, testbed.cluster().largestDiskMegabytes());
    }

    /// Recovery is measured at half the fixed rate. At the full rate, the compared server would
    /// have no CPU time left to catch up.
    private FollowerRecovery recovery(PodTestbed testbed) throws IOException {
        return new FollowerRecovery(testbed, Math.ceilDiv(fixedRate(), 2));
    }

    private int fixedRate() throws IOException {
        return rate != 0 ? rate : (int) Math.ceil(SUSTAINABLE_RATE_FRACTION
                * contest.ofPeer(Measure.PODS_HIGHEST_RATE).orElseThrow(
                        () -> new IllegalArgumentException("the peer's highest rate is not"
                                + " known: set --rate, or --results to a file that has it")));
    }
}
