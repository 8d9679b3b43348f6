package kv.bench.cores;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import kv.bench.contest.Contest;
import kv.bench.contest.ServerProcess;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The command `bench cores`.
@Command(
        name = "cores",
        description = "Compares watches and reads with 4 and with 64 reported processors, and"
                + " watches with and without previous values.",
        mixinStandardHelpOptions = true,
        showDefaultValues = true,
        defaultValueProvider = Contest.OnceOnDisk.class)
public final class CoresCommand implements Callable<Integer> {

    private enum Group { WATCHERS, DISK, PREVIOUS }

    @Mixin
    private Contest contest;

    @Option(names = "--only", split = ",", description = "The groups to measure.",
            defaultValue = "watchers,disk,previous")
    private List<Group> groups;

    @Option(names = "--duration", description = "Seconds of each measurement and warm-up.",
            defaultValue = "15")
    private int durationS;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException, InterruptedException {
        return contest.run(spec.commandLine().getOut(), spec.commandLine().getErr(),
                groups.stream().<Contest.Trial>map(group -> turn -> run(group, turn)).toList());
    }

    private void run(Group group, Contest.Turn turn) throws IOException, InterruptedException {
        if (group == Group.DISK && contest.isPeer(turn)) {
            turn.progress().accept("  skipped: etcd maps its file, so its reads cannot be delayed");
            return;
        }
        Duration time = Duration.ofSeconds(durationS);
        try (var server =
                new ServerProcess(turn.binary(), Files.createDirectories(turn.directory()))) {
            server.start();
            switch (group) {
                case WATCHERS -> new ProcessorsTrial(turn, server, time).run();
                case DISK -> new SlowDiskTrial(turn, server, time).run();
                case PREVIOUS -> new PreviousValuesTrial(turn, server, time).run();
            }
        }
        Contest.wipe(turn.directory());
    }
}
