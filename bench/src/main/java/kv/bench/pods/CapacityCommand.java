package kv.bench.pods;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import kv.bench.contest.BackupDirectory;
import kv.bench.contest.Contest;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The command `bench capacity`, which shows whether three members can operate a large store.
@Command(
        name = "capacity",
        description = "Fills three members with TLS. Under writes, it lists all objects, kills a"
                + " member, replaces a member and backs up. Then it restores the backup. Fails if"
                + " anything is lost.",
        mixinStandardHelpOptions = true,
        defaultValueProvider = Contest.OnceOnDisk.class,
        sortOptions = false,
        showDefaultValues = true)
public final class CapacityCommand implements Callable<Integer> {

    @Option(names = "--gigabytes", description = "GB of pods, each of 20 KB.", defaultValue = "20")
    private double gigabytes;

    @Option(names = "--leases", description = "Number of lease objects.", defaultValue = "100000")
    private int leases;

    @Option(names = "--memory", description = "GB of memory for a member of kvd.",
            defaultValue = "4")
    private int memoryGigabytes;

    @Option(names = "--rate", description = "Writes a second.", defaultValue = "300")
    private int rate;

    @Option(names = "--seconds", defaultValue = "180",
            description = "Length of the measurement of writes, and of the warm-up before it.")
    private int seconds;

    @Mixin
    private CompactionPeriodOption period;

    @Mixin
    private Contest contest;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException, InterruptedException {
        CapacityPlan plan = new CapacityPlan(gigabytes, leases, rate, seconds, period.seconds());
        plan.requireDisk(contest.freeBytes(), contest.hasPeer());
        CommandLine command = spec.commandLine();
        return contest.run(command.getOut(), command.getErr(), turn -> {
            Path backup = Files.createDirectories(turn.directory().resolve(CapacityTrial.BACKUP));
            Path program = Path.of(turn.binary());
            new CapacityTrial(turn, plan, contest.isPeer(turn)
                    ? ServerTools.Etcd.find(program, backup.resolve("snapshot.db"))
                    : ServerTools.Kvd.find(program, new BackupDirectory(backup), memoryGigabytes))
                    .run();
        });
    }
}
