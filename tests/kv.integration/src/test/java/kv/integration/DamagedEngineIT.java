package kv.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Random;
import java.util.stream.Stream;
import kv.harness.CommandResult;
import kv.harness.ProcessMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A bit flips in an engine file while the server is down. The server must not serve the data, and
/// must name the file.
@Tag("slow")
class DamagedEngineIT {

    private static final int VALUE_BYTES = 100_000;

    @ParameterizedTest
    @CsvSource({"rocksdb, blob", "mapdb, journal-1"})
    void isReportedAndNotServed(String engine, String ending, @TempDir Path directory)
            throws IOException {
        String flag = "--storage-engine=" + engine;
        try (ProcessMember server = ProcessMember.kvd(directory).start(flag)) {
            byte[] value = new byte[VALUE_BYTES];
            new Random(1).nextBytes(value);
            server.rpc().put("key", value);
        }
        Path damaged = longest(directory.resolve("member").resolve(engine), ending);
        byte[] bytes = Files.readAllBytes(damaged);
        bytes[bytes.length / 2] ^= 4;
        Files.write(damaged, bytes);
        CommandResult start = ProcessMember.kvd(directory).runUntilExit(flag);
        assertEquals(1, start.exitCode(), start.output());
        assertTrue(start.output().contains(damaged.toString()), start.output());
    }

    private static Path longest(Path directory, String ending) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(ending))
                    .max(Comparator.comparing(file -> file.toFile().length())).orElseThrow();
        }
    }
}
