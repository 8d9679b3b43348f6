package kv.races.fray;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A Java runtime whose locks and threads Fray controls. It is linked from the JDK that runs the
/// tests, and from Fray's jars on the class path.
public final class FrayRuntime {

    private static final String MODULES =
            "java.instrument,java.logging,java.rmi,jdk.management,jdk.unsupported";
    private static final String NATIVE_AGENT = "libjvmti.so";
    private static final String CLASS_PATH = System.getProperty("java.class.path");
    /// Fray does not report threads that spin for ever, so only this limit ends such a schedule.
    private static final long TIMEOUT_MINUTES = 5;

    private final Path folder;

    private FrayRuntime(Path folder) {
        this.folder = folder;
    }

    /// Creates the runtime in an empty folder.
    public static FrayRuntime link(Path folder) throws IOException, InterruptedException {
        try (InputStream agent = FrayRuntime.class.getResourceAsStream("/" + NATIVE_AGENT)) {
            Files.copy(agent, folder.resolve(NATIVE_AGENT));
        }
        var runtime = new FrayRuntime(folder);
        Outcome linked = runtime.run(TIMEOUT_MINUTES,
                Path.of(System.getProperty("java.home"), "bin", "jlink").toString(),
                "-J-XX:TieredStopAtLevel=1",
                "-J-javaagent:" + jars("fray-instrumentation-jdk"),
                "-J--module-path="
                        + jars("fray-instrumentation-(jdk|base)|fray-runtime|asm|kotlin"),
                "-J--add-modules=org.pastalab.fray.instrumentation.jdk",
                "--fray-instrumentation", "--add-modules=" + MODULES, "--output=jdk");
        assertEquals(0, linked.status(), linked.output());
        return runtime;
    }

    /// Runs an [Explorer].
    ///
    /// @param factor multiplies the scenario's number of schedules
    /// @param patches folders whose classes replace those of the product
    public Outcome explore(Class<?> scenario, long seed, int factor, List<Path> patches)
            throws IOException, InterruptedException {
        String classPath = patches.stream().map(patch -> patch + File.pathSeparator)
                .collect(Collectors.joining("", "", CLASS_PATH));
        return run(factor * TIMEOUT_MINUTES, folder.resolve("jdk/bin/java").toString(),
                "-ea", "-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
                // Concurrent collections take other steps with another number of processors.
                "-XX:ActiveProcessorCount=2",
                "--add-opens=java.base/java.util.concurrent=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-agentpath:" + folder.resolve(NATIVE_AGENT),
                "-javaagent:" + jars("fray-instrumentation-agent"),
                "-cp", classPath, Explorer.class.getName(),
                scenario.getName(), Long.toString(seed), Integer.toString(factor));
    }

    /// The part of the class path whose artifact names begin with a match of the pattern.
    private static String jars(String pattern) {
        return Stream.of(CLASS_PATH.split(File.pathSeparator))
                .filter(jar -> new File(jar).getName().matches("(" + pattern + ")-.*"))
                .collect(Collectors.joining(File.pathSeparator));
    }

    private Outcome run(long timeoutMinutes, String... command)
            throws IOException, InterruptedException {
        Path log = folder.resolve("output.log");
        Process process = new ProcessBuilder(command).directory(folder.toFile())
                .redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try {
            return process.waitFor(timeoutMinutes, TimeUnit.MINUTES)
                    ? new Outcome(process.exitValue(), Files.readString(log))
                    : new Outcome(-1, Files.readString(log) + "no end after " + timeoutMinutes
                            + " minutes: look for a thread that spins");
        } finally {
            process.destroyForcibly();
        }
    }
}
