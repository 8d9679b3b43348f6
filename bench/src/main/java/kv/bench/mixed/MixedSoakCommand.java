package kv.bench.mixed;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import kv.bench.contest.Contest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The command `bench mixed-soak`. It runs only kvd, because etcd has neither the continuous backup
/// nor the compaction mode `space`.
@Command(
        name = "mixed-soak",
        description = "Writes data of mixed kinds to three members with the backup and the mode"
                + " space, and kills members. Fails if disk, memory or open files keep growing, or"
                + " if a write is lost or refused for space.",
        mixinStandardHelpOptions = true,
        showDefaultValues = true)
public final class MixedSoakCommand implements Callable<Integer> {

    @Option(
            names = "--kvd",
            description = "Path of kvd.",
            defaultValue = "jlink/target/kvd/bin/kvd")
    private String kvd;

    @Option(
            names = "--directory",
            description = "Parent of the data directories and the backup, which take up to 4 GB.",
            defaultValue = "/var/tmp")
    private Path directory;

    @Option(
            names = "--minutes",
            description = "Minutes of load. Growth is judged from "
                    + MixedSoak.MIN_MINUTES_TO_JUDGE_GROWTH + " on.",
            defaultValue = "60")
    private double minutes;

    @Option(names = "--quota", description = "The quota in MB.", defaultValue = "100")
    private int quotaMegabytes;

    @Option(names = "--seed", description = "Chooses keys and values.", defaultValue = "1")
    private long seed;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException, InterruptedException {
        PrintWriter out = spec.commandLine().getOut();
        Path own = Files.createTempDirectory(directory, "kvd-bench").toAbsolutePath();
        out.println("the files are in " + own);
        out.flush();
        Duration length = Duration.ofSeconds(Math.round(60 * minutes));
        List<String> failures = new MixedSoak(kvd, own, length, out).run(quotaMegabytes, seed);
        failures.forEach(failure -> out.println("FAILED: " + failure));
        if (failures.isEmpty()) {
            Contest.wipe(own);
            out.println("passed");
        }
        out.flush();
        return failures.isEmpty() ? 0 : 1;
    }
}
