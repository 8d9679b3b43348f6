package kv.bench.year;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import kv.bench.contest.Contest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// The command `bench year`. It runs only kvd, because etcd has no continuous backup.
@Command(
        name = "year",
        description = "Puts three members with TLS and a backup through the events of a year. Fails"
                + " if their use of a resource keeps growing, or if a write is lost.",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        showDefaultValues = true)
public final class YearCommand implements Callable<Integer> {

    @Option(names = "--kvd", description = "Path of kvd.",
            defaultValue = "jlink/target/kvd/bin/kvd")
    private String kvd;

    @Option(names = "--directory", defaultValue = "/var/tmp",
            description = "Parent of the data directories and the backup, which take 3 GB.")
    private Path parent;

    @Option(names = "--engine", defaultValue = "rocksdb",
            description = "rocksdb or mapdb, for the two members that are judged. The third member"
                    + " has the other engine.")
    private YearCluster.Engine engine;

    @Option(names = "--months", defaultValue = "12",
            description = "Months that are judged. A third as many come first, as a warm-up.")
    private int months;

    @Option(names = "--days", description = "Days of a month.", defaultValue = "30")
    private int days;

    @Option(names = "--syncs", defaultValue = "12",
            description = "Syncs of the storage engine in a day. A real day has 1,440.")
    private int syncs;

    @Option(names = "--seed", description = "Chooses keys and values.", defaultValue = "1")
    private long seed;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException, InterruptedException {
        YearCalendar calendar = new YearCalendar(months, days, syncs);
        PrintWriter out = new PrintWriter(spec.commandLine().getOut(), true);
        Path directory = Files.createTempDirectory(parent, "kvd-bench").toAbsolutePath();
        out.println("the files are in " + directory + ", and stay there after a failure");
        List<String> growing;
        try (YearCluster cluster = YearCluster.start(kvd, engine, directory, out)) {
            growing = new YearRun(cluster, calendar, new LiveFolders(seed), out).run();
        }
        if (!growing.isEmpty()) {
            out.println("FAILED: these keep growing: " + String.join("; ", growing));
            out.println("Compare the months in " + directory.resolve(ResourceSampler.FOLDER));
            return 1;
        }
        Contest.wipe(directory);
        out.println("passed");
        return 0;
    }
}
