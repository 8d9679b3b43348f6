package kv.bench.contest;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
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
            names = "--previous",
            description = "An earlier build of kvd. It takes turns too, and a second table compares"
                    + " kvd with it.")
    private String previous;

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

    @Option(
            names = "--results",
            description = "A file that keeps the measurements. Its rows that are not measured again"
                    + " stay, and appear in the table and the chart.")
    private Path file;

    @Option(names = "--chart", description = "Draws the main ratios into an SVG file.")
    private Path chart;

    private ContestResults known;
    private Readings kvdReadings;
    private Path own;

    private record Server(String binary, Readings readings) {
    }

    /// The defaults of a command whose data belongs on a disk.
    public static class OnDisk implements IDefaultValueProvider {

        @Override
        public String defaultValue(ArgSpec argument) {
            return argument instanceof OptionSpec option
                    && option.longestName().equals("--directory") ? "/var/tmp" : null;
        }
    }

    /// The defaults of a command that repeats its measurement within one turn of each server.
    public static final class Once implements IDefaultValueProvider {

        @Override
        public String defaultValue(ArgSpec argument) {
            return argument instanceof OptionSpec option && option.longestName().equals("--rounds")
                    ? "0" : null;
        }
    }

    /// The defaults of a long command, which runs each server once.
    public static final class OnceOnDisk extends OnDisk {

        @Override
        public String defaultValue(ArgSpec argument) {
            return argument instanceof OptionSpec option && option.longestName().equals("--rounds")
                    ? "0" : super.defaultValue(argument);
        }
    }

    /// One run of a server.
    ///
    /// @param binary the program that starts the server
    /// @param directory the path of a directory that does not exist yet; the trial creates and
    ///     deletes it
    /// @param readings receives the measurements
    /// @param progress receives lines for the user
    public record Turn(
            String binary, Path directory, Readings readings, Consumer<String> progress) {

        /// Records a measurement and prints it.
        public void read(Measure measure, double value) {
            readings.add(measure, value);
            progress.accept(String.format(
                    Locale.ROOT, "  %-52s %,12.2f %s", measure.title(), value, measure.unit()));
        }

        /// Records what a call has cost, and prints it.
        ///
        /// @param micros the figure that the target is for
        /// @param allCpuMicros the CPU time of all threads of the process
        public void read(String call, CallTarget target, double micros, double allCpuMicros) {
            readings.add(new CallCost(call, target, false), micros);
            readings.add(new CallCost(call, target, true), allCpuMicros);
            progress.accept(CallTable.progressLine(call, micros, allCpuMicros));
        }
    }

    /// Measures one server.
    public interface Trial {

        void run(Turn turn) throws IOException, InterruptedException;
    }

    /// Runs a trial on both servers. Prints each measurement immediately, and the medians at the
    /// end.
    ///
    /// @return the exit code of the program
    public int run(PrintWriter out, PrintWriter err, Trial trial)
            throws IOException, InterruptedException {
        return run(out, err, List.of(trial));
    }

    /// Runs all turns of one trial, then those of the next. A turn that fails leaves its files, and
    /// the others go on.
    ///
    /// @return the exit code of the program
    public int run(PrintWriter out, PrintWriter err, List<Trial> trials)
            throws IOException, InterruptedException {
        int code = compare(out, err, trials);
        if (code == 0) {
            Files.delete(directory());
        }
        return code;
    }

    /// Runs trials whose servers outlive their turns. The caller deletes the [#directory()].
    ///
    /// @return the exit code of the program
    public int compare(PrintWriter out, PrintWriter err, List<Trial> trials)
            throws IOException, InterruptedException {
        ContestResults all = known();
        ContestResults now = new ContestResults();
        kvdReadings = now.kvd();
        ContestResults progress = new ContestResults(new Readings(), now.kvd());
        Path files = directory();
        int failures = 0;
        for (Trial trial : trials) {
            for (Server server : order(now, progress.peer())) {
                Turn turn = new Turn(server.binary(), files.resolve("trial" + failures),
                        server.readings(), line -> {
                            out.println(line);
                            out.flush();
                        });
                failures += succeeds(trial, turn, err) ? 0 : 1;
                all.update(now);
                if (file != null) {
                    all.write(file);
                }
            }
        }
        out.println();
        all.show(out, chart);
        if (previous != null) {
            out.println(RatioTable.besidePrevious(progress));
            out.flush();
        }
        if (failures > 0) {
            err.println("bench: failed turns: " + failures + "; their files are in " + files);
            return 1;
        }
        return 0;
    }

    /// The directory for all files of this run.
    public Path directory() throws IOException {
        if (own == null) {
            own = Files.createTempDirectory(directory, "kvd-bench");
        }
        return own;
    }

    /// The free space on the disk of the data directories.
    public long freeBytes() throws IOException {
        return Files.getFileStore(directory).getUsableSpace();
    }

    /// Whether the peer takes turns too.
    public boolean hasPeer() {
        return !alone;
    }

    /// The program of `--kvd`.
    public String kvd() {
        return kvd;
    }

    /// The peer's program.
    public String peer() {
        return peer;
    }

    /// Whether a turn runs the peer's program.
    public boolean isPeer(Turn turn) {
        return turn.binary().equals(peer);
    }

    /// The peer's median, from the turns so far or else from the file of results.
    public OptionalDouble ofPeer(Measure measure) throws IOException {
        return known().peer().median(measure);
    }

    /// Whether a turn runs the server of `--kvd`. Another server may be the same program.
    public boolean isTurnOfKvd(Turn turn) {
        return turn.readings() == kvdReadings;
    }

    private ContestResults known() throws IOException {
        if (known == null) {
            known = file != null && Files.exists(file)
                    ? ContestResults.read(file) : new ContestResults();
        }
        return known;
    }

    private static boolean succeeds(Trial trial, Turn turn, PrintWriter err)
            throws InterruptedException {
        turn.progress().accept(turn.binary());
        long from = System.nanoTime();
        try {
            trial.run(turn);
            turn.progress().accept("  in " + (System.nanoTime() - from) / 1_000_000_000 + " s");
            return true;
        } catch (IOException | RuntimeException failure) {
            err.println("bench: " + turn.directory() + ": " + failure);
            err.flush();
            return false;
        }
    }

    private List<Server> order(ContestResults now, Readings ofPrevious) {
        List<Server> once = new ArrayList<>();
        if (!alone) {
            once.add(new Server(peer, now.peer()));
        }
        if (previous != null) {
            once.add(new Server(previous, ofPrevious));
        }
        once.add(new Server(kvd, now.kvd()));
        List<Server> order = new ArrayList<>();
        for (int half = 0; half < Math.max(1, 2 * rounds); half++) {
            order.addAll(half % 2 == 0 ? once : once.reversed());
        }
        return order;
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
