package kv.daemon.init;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Runs `kvd init` on a folder, at a time that the test sets.
record InitRunner(Path root, Instant now) {

    /// The exit code, and both outputs.
    record Result(int exitCode, String printed) {
    }

    Result attempt(String line) {
        var printed = new ByteArrayOutputStream();
        var out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        int code = InitCommand.create(out, out, now).execute(Stream.concat(
                Stream.of(line.split(" ")), Stream.of("--dir=" + root)).toArray(String[]::new));
        return new Result(code, printed.toString(StandardCharsets.UTF_8));
    }

    String run(int exitCode, String line) {
        Result result = attempt(line);
        assertEquals(exitCode, result.exitCode(), line + "\n" + result.printed());
        return result.printed();
    }

    /// Runs a command that fails if it comes to writing this file.
    Result interruptAt(String file, String line) throws IOException {
        Path obstacle = Files.createDirectories(root.resolve(file + ".part/obstacle"));
        Result result = attempt(line);
        Files.delete(obstacle);
        Files.delete(obstacle.getParent());
        return result;
    }

    /// The texts of all files by their paths.
    Map<String, String> files() throws IOException {
        Map<String, String> all = new TreeMap<>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                all.put(root.relativize(file).toString(), Files.readString(file));
            }
        }
        return all;
    }
}
