package kv.bench.backup;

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

/// The command `bench backup`. It measures only kvd, because etcd has no continuous backup.
@Command(
        name = "backup",
        description = "Measures the CPU time of puts with and without a backup, and restores.",
        mixinStandardHelpOptions = true,
        showDefaultValues = true)
public final class BackupCommand implements Callable<Integer> {

    @Option(
            names = "--kvd",
            description = "Path of kvd.",
            defaultValue = "jlink/target/kvd/bin/kvd")
    private String kvd;

    @Option(
            names = "--directory",
            description = "Parent of the data directories and backups.",
            defaultValue = "/var/tmp")
    private Path directory;

    @Option(
            names = "--rounds",
            description = "A round measures puts on two new clusters, one with a backup.",
            defaultValue = "2")
    private int rounds;

    @Option(
            names = "--requests",
            description = "Measured puts of each run, after as many others.",
            defaultValue = "500000")
    private int requests;

    @Option(
            names = "--entries",
            description = "Log entries of each restore, separated by commas; 0 for none.",
            split = ",",
            defaultValue = "1000000,10000000")
    private List<Integer> entries;

    @Option(names = "--single",
            description = "Measures puts on one member without TLS, not on three with TLS.")
    private boolean single;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() throws IOException, InterruptedException {
        PrintWriter out = spec.commandLine().getOut();
        Path own = Files.createTempDirectory(directory, "kvd-bench").toAbsolutePath();
        BackupTrial trial = new BackupTrial(kvd, own.resolve("trial"), out);
        if (rounds > 0) {
            trial.measurePutOverhead(rounds, requests, single);
        }
        for (int count : entries) {
            if (count > 0) {
                trial.measureRestore(count);
            }
        }
        Contest.wipe(own);
        return 0;
    }
}
