package kv.tck;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import kv.api.spi.storage.Capability;
import org.junit.jupiter.api.Test;

/// Tests the content of an engine after a power failure, a full disk and a failed sync.
///
/// A separate process writes, and faults are injected from outside, so that native code is covered
/// too. `strace` records all calls that change or sync files, or makes a sync fail. A limit on the
/// file size simulates a full disk for writes. A small disk in memory, mounted only for the
/// process, is used for a defragmentation without enough space.
public abstract class StoragePowerContract extends StorageCrashContract {

    private static final int IMAGES = Integer.getInteger("kvd.tck.images", 2);
    private static final int COMMITS = 120;
    private static final int FIRST_FAILING_SYNC = 8;
    private static final int LONGEST_FILE_BYTES = 6_000_000;
    private static final int DISK_BYTES = 64 << 20;
    private static final int COMMITS_UNTIL_NO_SPACE = 600;

    /// Called by subclasses, which define the provider.
    protected StoragePowerContract() {
    }

    @Test
    void holdsACommittedPrefixAfterALossOfPower() throws IOException, InterruptedException {
        if (!declares(Capability.DURABLE)) {
            return; // the engine is not durable
        }
        long seed = seed();
        Path directory = folder("recorded");
        Recording recording = record(directory, seed);
        List<PowerLoss> losses = PowerLoss.of(recording, IMAGES, new Random(seed));
        for (int image = 0; image < losses.size(); image++) {
            PowerLoss loss = losses.get(image);
            Path after = folder("image" + image);
            loss.into(after);
            // Only synced commits must remain, because others may be lost in a power failure.
            assertRecovers(after, new Workload(seed), "power failure " + image,
                    new Promises(0, promised(loss.said()).synced()));
        }
    }

    @Test
    void stopsOnAFullDiskAndKeepsWhatItPromised() throws IOException, InterruptedException {
        if (!declares(Capability.DURABLE)) {
            return; // the engine writes no files
        }
        long seed = seed();
        program("prlimit"); // a later skip would leave the writer running
        Path directory = folder("full");
        Process writer = start(List.of(), directory, seed, 0, 0);
        List<String> said = new ArrayList<>();
        try (BufferedReader output = writer.inputReader()) {
            said.add(output.readLine());
            assertEquals(0, limitFiles(writer, LONGEST_FILE_BYTES), "prlimit");
            output.lines().limit(COMMITS_UNTIL_NO_SPACE).forEach(said::add);
            // An engine with small files never reaches the first limit.
            if (said.size() > COMMITS_UNTIL_NO_SPACE) {
                limitFiles(writer, 0);
            }
            output.lines().forEach(said::add);
        }
        assertRecovers(directory, new Workload(seed), "full disk", failed(writer, directory, said));
    }

    @Test
    void stopsWhenASyncFailsAndKeepsWhatItPromised() throws IOException, InterruptedException {
        if (!declares(Capability.DURABLE)) {
            return; // the engine syncs no files
        }
        long seed = seed();
        Path directory = folder("failing");
        Process writer = start(List.of(strace(), "-f", "-o", "/dev/null", "--seccomp-bpf",
                "-e", "trace=fsync,fdatasync",
                "-e", "inject=fsync,fdatasync:error=EIO:when=" + FIRST_FAILING_SYNC + "+"),
                directory, seed, 0, 0);
        List<String> said = writer.inputReader().lines().toList();
        assertRecovers(directory, new Workload(seed), "failed sync",
                failed(writer, directory, said));
    }

    @Test
    void goesOnAfterADefragmentationThatTheDiskHadNoRoomFor()
            throws IOException, InterruptedException {
        if (!declares(Capability.DURABLE)) {
            return; // the engine writes no files
        }
        long seed = seed();
        Path directory = folder("small");
        Process process = start(ownDisk(directory), FullDisk.class, directory,
                List.of(Long.toString(seed)));
        List<String> said = process.inputReader().lines().toList();
        assertTrue(process.waitFor(60, TimeUnit.SECONDS), "the process did not end");
        assertEquals(0, process.exitValue(), () -> repeat(seed) + said);
        String outcome = said.getLast();
        assertTrue(outcome.equals(FullDisk.DEFRAGMENTED) || outcome.startsWith(FullDisk.REFUSED)
                && outcome.contains(directory.toString()), outcome);
    }

    /// Returns a command that runs a program with a small disk mounted on the directory. Other
    /// processes do not see the mount.
    private static List<String> ownDisk(Path directory) throws IOException, InterruptedException {
        List<String> command = List.of(program("unshare"), "--map-root-user", "--mount", "sh", "-c",
                "mount -t tmpfs -o size=" + DISK_BYTES + " tmpfs " + directory + " && exec \"$@\"",
                "sh");
        List<String> trial = new ArrayList<>(command);
        trial.add("true");
        require(new ProcessBuilder(trial).start().waitFor() == 0, "mounts are not allowed");
        return command;
    }

    /// Fails unless the writer has stopped with an error that names its directory. Returns the
    /// commits and syncs that it reported before.
    private static Promises failed(Process writer, Path directory, List<String> said)
            throws InterruptedException {
        assertTrue(writer.waitFor(60, TimeUnit.SECONDS), "the writer did not end");
        assertEquals(CrashingWriter.FAILED_EXIT, writer.exitValue(), said.toString());
        assertTrue(said.getLast().contains(directory.toString()), said.getLast());
        return promised(said);
    }

    private static Promises promised(List<String> said) {
        Promises promises = new Promises(0, 0);
        for (String line : said) {
            promises = promises.after(line);
        }
        return promises;
    }

    /// Limits the size of the files that the process can write, which looks like a full disk to it.
    ///
    /// @return the exit code of `prlimit`, which fails if the process has ended
    private static int limitFiles(Process process, int bytes)
            throws IOException, InterruptedException {
        return new ProcessBuilder(program("prlimit"), "--pid", Long.toString(process.pid()),
                "--fsize=" + bytes).inheritIO().start().waitFor();
    }

    private Recording record(Path directory, long seed) throws IOException, InterruptedException {
        Path trace = scratch.resolve("trace");
        List<String> strace = new ArrayList<>(List.of(strace(), "-o", trace.toString()));
        strace.addAll(TraceReader.OPTIONS);
        Process writer = start(strace, directory.toRealPath(), seed, 0, COMMITS);
        List<String> said = writer.inputReader().lines().toList();
        assertTrue(writer.waitFor(60, TimeUnit.SECONDS), "the writer did not end");
        assertTrue(said.size() >= COMMITS - 1, () -> "the traced writer said " + said);
        Recording recording = TraceReader.read(trace, directory.toRealPath());
        assertTrue(recording.steps().stream().anyMatch(Recording.Sync.class::isInstance),
                "nothing was synced in " + recording.steps().size() + " steps");
        return recording;
    }

    private static String program(String name) {
        String found = Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
                .map(folder -> folder + "/" + name)
                .filter(file -> Files.isExecutable(Path.of(file)))
                .findFirst().orElse(null);
        require(found != null, "there is no " + name);
        return found;
    }

    private static String strace() throws IOException, InterruptedException {
        String strace = program("strace");
        var probe = new ProcessBuilder(strace, "-f", "--seccomp-bpf", "-o", "/dev/null", "true");
        require(probe.start().waitFor() == 0,
                "tracing a process is not allowed, or strace is older than 5.3");
        return strace;
    }

    /// Skips the test if the machine lacks something, or fails it with `-Dkvd.ci=true`.
    private static void require(boolean available, String reason) {
        assertTrue(available || !Boolean.getBoolean("kvd.ci"), reason);
        assumeTrue(available, reason);
    }
}
