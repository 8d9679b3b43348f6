package kv.tck;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kv.api.spi.storage.Capability;
import kv.api.spi.storage.CommitPoint;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageException;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the content of an engine after its process was killed. Each round continues in the
/// directory of the previous one, so that recovered data is recovered again.
public abstract class StorageCrashContract {

    private static final int ROUNDS = Integer.getInteger("kvd.tck.crashes", 2);
    private static final int LONGEST_RUN = 400;
    private static final long DEADLINE_S = 60;

    /// An empty folder for each test.
    @TempDir
    Path scratch;

    /// Called by subclasses, which define the provider.
    protected StorageCrashContract() {
    }

    /// The provider under test. Its class must be public and have a public constructor without
    /// parameters.
    protected abstract StorageProvider provider();

    /// The settings with which the tests open every engine, as `--storage-option` would give them.
    /// None by default.
    protected Map<String, String> engineSettings() {
        return Map.of();
    }

    @Test
    void holdsACommittedPrefixAfterAKill() throws IOException, InterruptedException {
        long seed = seed();
        Random random = new Random(seed);
        Path crashed = folder("crashed");
        for (int round = 0; round < ROUNDS; round++) {
            int lines = 1 + random.nextInt(LONGEST_RUN);
            assertRecovers(crashed, new Workload(seed), "round " + round,
                    crash(crashed, seed, round, 0, lines));
        }
    }

    @Test
    void holdsACommittedPrefixAfterAHaltInsideACommit() throws IOException, InterruptedException {
        long seed = seed();
        Random random = new Random(seed);
        Path crashed = folder("crashed");
        for (int round = 0; round < ROUNDS; round++) {
            int commits = 1 + random.nextInt(LONGEST_RUN);
            assertRecovers(crashed, new Workload(seed), "round " + round,
                    crash(crashed, seed, round, commits, Integer.MAX_VALUE));
        }
    }

    /// The seed of a test: the property `kvd.seed`, or a new one.
    long seed() {
        return Long.getLong("kvd.seed", new Random().nextLong());
    }

    /// How a failure names its seed.
    static String repeat(long seed) {
        return "repeat with -Dkvd.seed=" + seed + "; ";
    }

    Path folder(String name) throws IOException {
        return Files.createDirectory(scratch.resolve(name));
    }

    boolean declares(Capability capability) {
        return provider().capabilities().contains(capability);
    }

    /// The options of a small server.
    StorageOptions smallOptions() {
        StorageOptions small = StorageOptions.small();
        return new StorageOptions(small.cacheBytes(), small.writeBufferBytes(), engineSettings());
    }

    private List<String> settingArguments() {
        return engineSettings().entrySet().stream()
                .map(setting -> setting.getKey() + "=" + setting.getValue()).toList();
    }

    /// Runs the writer until it halts or has printed `lines` lines, and then kills it.
    private Promises crash(Path crashed, long seed, int round, int commits, int lines)
            throws IOException, InterruptedException {
        Process writer = start(List.of(), crashed, seed, round, commits);
        Promises promises = new Promises(0, 0);
        try (BufferedReader output = writer.inputReader(UTF_8)) {
            String line = output.readLine();
            for (int read = 0; line != null; read++) {
                promises = promises.after(line);
                if (read == lines) {
                    // Killed through its handle, because destroying the Process object would also
                    // discard the output that was not read yet.
                    writer.toHandle().destroyForcibly();
                }
                line = output.readLine();
            }
        } finally {
            writer.destroyForcibly();
        }
        assertTrue(writer.waitFor(DEADLINE_S, TimeUnit.SECONDS), "the writer did not end");
        assertTrue(promises.committed > 0 || commits == 1, "the writer wrote nothing; see its"
                + " standard error. Only an engine with NATIVE_ACCESS may use native code");
        return promises;
    }

    /// Starts the writer.
    ///
    /// @param wrapper a command that runs the rest of its arguments as a program
    Process start(List<String> wrapper, Path directory, long seed, int round, int commits)
            throws IOException {
        return start(wrapper, CrashingWriter.class, directory,
                List.of(Long.toString(seed), Integer.toString(round), Integer.toString(commits)));
    }

    /// Starts a program of the kit.
    ///
    /// @param arguments arguments after the provider class and the directory
    Process start(List<String> wrapper, Class<?> program, Path directory, List<String> arguments)
            throws IOException {
        List<String> command = new ArrayList<>(wrapper);
        command.addAll(List.of(
                ProcessHandle.current().info().command().orElseThrow(),
                "-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
                // Before Java 24, the loading of a library cannot be denied.
                declares(Capability.NATIVE_ACCESS) || Runtime.version().feature() < 24
                        ? "--enable-native-access=ALL-UNNAMED" : "--illegal-native-access=deny",
                "-Djava.library.path=" + System.getProperty("java.library.path", ""),
                "-cp", classPath(),
                program.getName(),
                provider().getClass().getName(),
                directory.toString()));
        command.addAll(arguments);
        command.addAll(settingArguments());
        return new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    /// Where this JVM has its classes and modules. The provider comes first, because a build may
    /// have patched it into a module from the test classes.
    private String classPath() {
        Stream<URI> modules = Stream.concat(
                Stream.of(URI.create(provider().getClass().getProtectionDomain().getCodeSource()
                        .getLocation().toString())),
                ModuleLayer.boot().configuration().modules().stream()
                        .flatMap(module -> module.reference().location().stream()));
        return modules.filter(location -> location.getScheme().equals("file"))
                .map(location -> Path.of(location) + File.pathSeparator)
                .collect(Collectors.joining()) + System.getProperty("java.class.path", "");
    }

    /// Fails unless the engine contains the first part of the workload, including everything that
    /// the writer has reported as committed or synced.
    void assertRecovers(Path directory, Workload workload, String run, Promises promises) {
        try {
            assertKeeps(directory, workload, promises);
        } catch (AssertionError | StorageException e) {
            throw new AssertionError(repeat(workload.seed()) + run + ": " + e.getMessage(), e);
        }
    }

    private void assertKeeps(Path directory, Workload workload, Promises promises) {
        Optional<CommitPoint> read = readOnly(directory, workload);
        try (StorageEngine engine =
                provider().open(directory, CrashingWriter.options(settingArguments()))) {
            CommitPoint point = engine.lastCommit();
            assertEquals(point, read.orElse(point), "opened read-only");
            if (declares(Capability.DURABLE)) {
                assertTrue(point.sequence() >= promises.synced,
                        () -> "a synced commit is lost: " + point + ", " + promises);
            } else {
                assertEquals(0, promises.synced, "claims a sync");
            }
            if (declares(Capability.SURVIVES_PROCESS_CRASH)) {
                assertTrue(point.sequence() >= promises.committed,
                        () -> "SURVIVES_PROCESS_CRASH, but lost: " + point + ", " + promises);
            }
            workload.first(point.sequence()).assertShownBy(engine);
            engine.verify();
        }
    }

    /// Opens an engine read-only, and fails unless it shows the first part of the workload and
    /// writes nothing.
    ///
    /// @return its last commit; empty if the provider cannot open an engine read-only
    Optional<CommitPoint> readOnly(Path directory, Workload workload) {
        Map<Path, String> before = DirectoryState.of(directory);
        try (StorageEngine engine = provider()
                .openReadOnly(directory, CrashingWriter.options(settingArguments())).orElse(null)) {
            if (engine == null) {
                return Optional.empty();
            }
            workload.first(engine.lastCommit().sequence()).assertShownBy(engine);
            engine.verify();
            return Optional.of(engine.lastCommit());
        } finally {
            assertEquals(before, DirectoryState.of(directory), "written while read-only");
        }
    }

    /// The last commit and the last sync that the writer has printed. Both must survive.
    record Promises(long committed, long synced) {

        Promises after(String line) {
            if (line.startsWith(CrashingWriter.SYNCED) && line.endsWith(";")) {
                return new Promises(committed, number(line, CrashingWriter.SYNCED));
            }
            if (line.startsWith(CrashingWriter.COMMITTED) && line.endsWith(";")) {
                return new Promises(number(line, CrashingWriter.COMMITTED), synced);
            }
            return this;
        }

        private static long number(String line, String prefix) {
            return Long.parseLong(line.substring(prefix.length(), line.length() - 1));
        }
    }
}
