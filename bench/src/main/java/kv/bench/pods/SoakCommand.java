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

/// The command `bench soak`, which shows whether the members level off under a long load.
@Command(
        name = "soak",
        description = "Sends the load of pods to three members with TLS for a long time,"
                + " and prints whether their memory, disk and open files level off.",
        mixinStandardHelpOptions = true,
        defaultValueProvider = Contest.OnceOnDisk.class,
        showDefaultValues = true)
public final class SoakCommand implements Callable<Integer> {

    private static final int SAMPLE_S = 5;
    private static final int SAMPLES_PER_LINE = 12;

    @Mixin
    private Contest contest;

    @Option(names = "--hours", description = "Hours of load; one if no time is given.")
    private double hours;

    @Option(names = "--minutes", description = "Minutes of load, added to the hours.")
    private double minutes;

    @Option(names = "--pods", description = "Pods of 15 KB.", defaultValue = "150000")
    private int pods;

    @Option(names = "--rate", description = "Writes a second.", defaultValue = "500")
    private int rate;

    @Mixin
    private Period period;

    @Spec
    private CommandSpec spec;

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
        return contest.run(command.getOut(), command.getErr(), this::run);
    }

    private void run(Contest.Turn turn) throws IOException, InterruptedException {
        Rig.Size size = new Rig.Size(ServerCluster.MEMBERS, pods, period.seconds());
        try (Rig rig = Rig.start(turn, turn.directory(), size)) {
            rig.fill();
            List<Usage> members = rig.cluster().members().stream().map(Usage::new).toList();
            rig.begin(rate);
            for (int number = 0; number < Quarters.COUNT; number++) {
                quarter(rig, members, number);
            }
            turn.progress().accept("  the highest value of each quarter:");
            show(turn, members, "RSS, MB", Usage::memory, Measure.SOAK_RSS);
            show(turn, members, "disk, MB", Usage::disk, Measure.SOAK_DISK);
            show(turn, members, "open files", Usage::files, Measure.SOAK_FILES);
            rig.load().finish();
            rig.verify();
        }
        Contest.wipe(turn.directory());
    }

    private void quarter(Rig rig, List<Usage> members, int number)
            throws IOException, InterruptedException {
        double allMinutes = hours + minutes > 0 ? 60 * hours + minutes : 60;
        int samples = (int) Math.ceil(allMinutes * 60 / Quarters.COUNT / SAMPLE_S);
        Meter whole = rig.meter();
        LoadResult all = rig.load().window();
        for (int left = samples; left > 0; left -= SAMPLES_PER_LINE) {
            Meter meter = rig.meter();
            for (int i = 0; i < Math.min(left, SAMPLES_PER_LINE); i++) {
                rig.load().run(SAMPLE_S);
                for (Usage usage : members) {
                    usage.sample(number);
                }
            }
            LoadResult writes = rig.load().window();
            all = all.plus(writes);
            rig.progress().accept(String.format(Locale.ROOT, "    RSS %,.0f MB, disk %,.0f MB, %s",
                    rig.cluster().largestMegabytes(), rig.cluster().largestDiskMegabytes(),
                    meter.per(writes)));
        }
        rig.progress().accept("  quarter " + (number + 1) + ": " + whole.per(all));
    }

    private static void show(Contest.Turn turn, List<Usage> members, String title,
            Function<Usage, Quarters> quantity, Measure measure) {
        for (int i = 0; i < members.size(); i++) {
            turn.progress().accept(String.format(
                    Locale.ROOT, "  m%d %-12s %s", i, title, quantity.apply(members.get(i))));
        }
        turn.read(measure,
                members.stream().map(quantity).mapToDouble(Quarters::last).max().orElseThrow());
    }
}
