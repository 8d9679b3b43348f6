package kv.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import kv.member.loop.Clock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests `--backup-url` on a server that runs with its real threads.
@Timeout(60)
class BackupFlagsTest {

    private static final String PUT = "{'key':'YQ=='}";

    @TempDir
    private Path data;
    @TempDir
    private Path backup;

    @Test
    void stopStoresWhatIsNotYetDue() throws IOException {
        try (var server = TestServer.start(
                data, "--backup-url=" + backup.toUri(), "--backup-max-lag=1h")) {
            while (!server.ask("/kvd/backup", "").contains("'revision':1")) {
                Clock.SYSTEM.delay(20);
            }
            for (int i = 0; i < 6; i++) {
                server.ask("/v3/kv/put", PUT);
            }
            assertEquals(3600,
                    TestServer.metricSum(server.ask("/metrics", ""), "kvd_backup_max_lag_seconds"));
        }

        try (Stream<Path> files = Files.walk(backup)) {
            assertTrue(files.anyMatch(
                    file -> file.getFileName().toString().matches("\\d+-\\d+-7-.*\\.lz4")));
        }
    }

    @Test
    void memberServesAndStopsWhileItsTargetIsAbsent() throws IOException {
        Path absent = backup.resolve("not-mounted");
        try (var server = TestServer.start(data, "--backup-url=" + absent.toUri())) {
            assertTrue(server.ask("/v3/kv/put", PUT).contains("'revision':'2'"));
        }

        assertTrue(Files.notExists(absent));
    }

    @Test
    void invalidValuesRefuseTheStart() {
        assertRefused("unknown backup target", "--backup-url=/no/scheme");
        assertRefused("is no URL", "--backup-url=file:///a b");
        assertRefused("--backup-retention must be at least",
                "--backup-url=" + backup.toUri(), "--backup-retention=0s");
    }

    private void assertRefused(String text, String... flags) {
        String refusal = assertThrows(RuntimeException.class,
                () -> TestServer.start(data, flags).close()).getMessage();
        assertTrue(refusal.contains(text), refusal);
    }
}
