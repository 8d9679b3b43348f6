package kv.bench.contest;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/// Runs two servers alternately and prints the table of ratios. Contains the options that the
/// comparison commands share. Used by one thread.
public final class Contest {

    @Option(
            names = "--kvd",
            description = "Path of kvd.",
            defaultValue = "jlink/target/kvd/bin/kvd")
    private String kvd;

    @Option(
            names = "--peer",
            description = "The other server: etcd, or a program with the same flags.",
            defaultValue = "etcd")
    private String peer;

    @Option(
            names = "--directory",
            description = "Parent of the data directories; /dev/shm is in memory (tmpfs).",
            defaultValue = "/dev/shm")
    private Path directory;

    @Option(
            names = "--rounds",
            description = "A round runs peer, kvd, kvd, peer; 0 runs peer and kvd once.",
            defaultValue = "1")
    private int rounds;

    @Option(names = "--alone", description = "Runs only kvd.")
    private boolean alone;

    /// The defaults of a command whose data belongs on a disk.
    public static final class OnDisk implements IDefaultValueProvider {

        @Override
        public String defaultValue(ArgSpec argument) {
            return argument instanceof OptionSpec option
                    && option.longestName().equals("--directory") ? "/var/tmp" : null;
        }
    }

    /// One run of a server.
    ///
    /// @param binary the program that starts the server
    /// @param directory the path of a directory that does not exist yet; the trial creates and
    ///     deletes it
    /// @param readings receives the measurements
    /// @param theirs all measurements of the other server so far
    /// @param progress receives lines for the user
    public record Turn(String binary, Path directory, Readings readings, Readings theirs,
            Consumer<String> progress) {

        /// Records a measurement and prints it.
        public void read(Measure measure, double value) {
            readings.add(measure, value);
            progress.accept(String.format(
                    Locale.ROOT, "  %-48s %,12.2f %s", measure.title(), value, measure.unit()));
        }
    }

    /// Measures one server.
    public interface Trial {

        void run(Turn turn) throws IOException, InterruptedException;
    }

    /// Runs all trials. Prints each measurement immediately, and the medians at the end.
    ///
    /// @return the exit code of the program
    public int run(PrintWriter out, PrintWriter err, Trial trial)
            throws IOException, InterruptedException {
        Path own = Files.createTempDirectory(directory, "kvd-bench");
        try {
            takeTurns(out, own, trial);
            Files.delete(own);
            return 0;
        } catch (RuntimeException failure) {
            err.println("bench: " + failure.getMessage()
                    + "; the files of the server are in " + own);
            return 1;
        }
    }

    private void takeTurns(PrintWriter out, Path own, Trial trial)
            throws IOException, InterruptedException {
        Consumer<String> progress = line -> {
            out.println(line);
            out.flush();
        };
        Readings theirs = new Readings();
        Readings ours = new Readings();
        for (char server : order().toCharArray()) {
            boolean isKvd = server == 'k';
            String binary = isKvd ? kvd : peer;
            progress.accept(binary);
            trial.run(new Turn(
                    binary, own.resolve("trial"), isKvd ? ours : theirs, theirs, progress));
        }
        progress.accept("");
        progress.accept(RatioTable.of(theirs, ours));
    }

    private String order() {
        String order = rounds == 0 ? "pk" : "pkkp".repeat(rounds);
        return alone ? order.replace("p", "") : order;
    }

    /// Deletes the directory of a run with all its files.
    public static void wipe(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
