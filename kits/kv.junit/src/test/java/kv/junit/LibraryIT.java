package kv.junit;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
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

/// Runs [Application] in a JVM of its own, with the jars that `kvd-embedded` brings, and prints the
/// times of its starts.
@Tag("slow")
class LibraryIT {

    private static final String PROGRAM =
            Path.of("target/test-classes").toAbsolutePath().toString();

    @TempDir
    Path temp;

    @Test
    void leavesNothingBehindOnTheClassPath() throws IOException {
        run("class path", List.of("-cp", jars() + File.pathSeparator + PROGRAM));
    }

    @Test
    void leavesNothingBehindOnTheModulePath() throws IOException {
        run("module path", List.of("-p", jars(), "--add-modules=kv.server", "-cp", PROGRAM));
    }

    private static String jars() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("target/classes/META-INF/kvd"))) {
            return files.map(Path::toString).filter(name -> name.endsWith(".jar"))
                    .filter(name -> !name.contains("rocksdb"))
                    .collect(Collectors.joining(File.pathSeparator));
        }
    }

    private void run(String where, List<String> options) throws IOException {
        List<String> command = new ArrayList<>(options);
        command.addFirst(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:TieredStopAtLevel=1", "kv.junit.Application", temp.toString()));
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
        assertTrue(output.contains("serving peer traffic {\"address\":\"127.0.0.1:"), output);
        assertFalse(output.contains("\"kvd-version\":\"unknown\""), output);
        System.out.println(where + ": " + output.lines()
                .filter(line -> line.startsWith("start ")).collect(Collectors.joining(", ")));
    }
}
