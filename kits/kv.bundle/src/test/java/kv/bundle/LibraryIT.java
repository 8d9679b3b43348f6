package kv.bundle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs [Application] in a JVM of its own, with `kv.bundle` or with the jars that `kvd-embedded`
/// brings, and prints the figures of its starts.
@Tag("slow")
class LibraryIT {

    private static final String TEST_CLASSES =
            Path.of("target/test-classes").toAbsolutePath().toString();

    @TempDir
    Path temp;

    @Test
    void theBundleLeavesNothingBehindOnTheClassPath() throws IOException {
        run("bundle", "-cp", bundleJar() + File.pathSeparator + TEST_CLASSES);
    }

    @Test
    void leavesNothingBehindOnTheClassPath() throws IOException {
        run("embedded", "-cp", embeddedJarsPath() + File.pathSeparator + TEST_CLASSES);
    }

    @Test
    void leavesNothingBehindOnTheModulePath() throws IOException {
        run("embedded", "-p", embeddedJarsPath(), "--add-modules=kv.server", "-cp", TEST_CLASSES);
    }

    /// The packaged jar of `kv.bundle`.
    static File bundleJar() {
        return new File(URI.create(
                KvdServer.class.getProtectionDomain().getCodeSource().getLocation().toString()));
    }

    private static String embeddedJarsPath() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("target/classes/META-INF/kv.bundle"))) {
            return files.map(Path::toString).filter(name -> name.endsWith(".jar"))
                    .filter(name -> !name.contains("rocksdb"))
                    .collect(Collectors.joining(File.pathSeparator));
        }
    }

    private void run(String kind, String... options) throws IOException {
        Path temporaryFiles = Files.createDirectory(temp.resolve("tmp"));
        List<String> command = new ArrayList<>(List.of(options));
        command.addFirst(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "-Djava.io.tmpdir=" + temporaryFiles,
                "kv.bundle.Application", temp.toString(), kind));
        Path file = temp.resolve("output");
        Process process = new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(file.toFile()).start();
        process.onExit().completeOnTimeout(process, 90, TimeUnit.SECONDS).join();
        boolean ended = !process.isAlive();
        process.destroyForcibly();
        String output = Files.readString(file);
        assertTrue(ended, output);
        assertTrue(output.contains("threads left: []"), output);
        assertTrue(output.contains("state changed: []"), output);
        assertTrue(output.contains("descriptors added by the last start: 0"), output);
        assertEquals(List.of(), List.of(temporaryFiles.toFile().list()));
        assertTrue(output.contains("serving peer traffic {\"address\":\"127.0.0.1:"), output);
        assertFalse(output.contains("\"kvd-version\":\"unknown\""), output);
        System.out.println(kind + " with " + options[0] + ": " + output.lines()
                .filter(line -> line.startsWith("start ")).collect(Collectors.joining("; ")));
    }
}
