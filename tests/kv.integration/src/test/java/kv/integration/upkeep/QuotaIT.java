package kv.integration.upkeep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import kv.harness.CommandResult;
import kv.harness.ExternalCommand;
import kv.harness.ProcessMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// When the quota is reached, writes are rejected. The documented steps (delete, compact,
/// defragment, disarm the alarm) must free the space at once.
@Tag("slow")
class QuotaIT {

    private static final int QUOTA_BYTES = 12 * 1024 * 1024;
    private static final int VALUE_BYTES = 1_000_000;
    private static final String FULL = "etcdserver: mvcc: database space exceeded";

    @ParameterizedTest
    @ValueSource(strings = {"rocksdb", "mapdb"})
    void freesSpaceAfterTheDocumentedSteps(String engine, @TempDir Path directory)
            throws IOException {
        try (ProcessMember server = ProcessMember.kvd(directory).start(
                "--storage-engine=" + engine, "--quota-backend-bytes=" + QUOTA_BYTES)) {
            ExternalCommand etcdctl = server.etcdctl();
            int puts = fill(etcdctl);
            assertTrue(puts * VALUE_BYTES > QUOTA_BYTES / 2, "full after " + puts);
            assertTrue(etcdctl.run("alarm", "list").output().contains("alarm:NOSPACE"));
            refuses(etcdctl, "put", "small", "x");
            refuses(etcdctl, "lease", "grant", "60");
            assertEquals(puts + "\n", etcdctl.run("del", "--prefix", "k").output());
            etcdctl.succeed("compact", puts + 2);
            etcdctl.succeed("defrag");
            refuses(etcdctl, "put", "small", "x");
            etcdctl.succeed("alarm", "disarm");
            etcdctl.succeed("put", "small", "x");
            assertEquals("", etcdctl.run("alarm", "list").output());
            // The quota is reached earlier than the size of the values suggests, because RocksDB
            // briefly uses twice the space of data that it is flushing.
            assertTrue(fill(etcdctl) > puts / 2);
        }
    }

    /// Puts random, incompressible values until one is rejected. Returns the number of puts.
    private static int fill(ExternalCommand etcdctl) throws IOException {
        byte[] value = new byte[VALUE_BYTES];
        new Random(1).nextBytes(value);
        for (int puts = 0; ; puts++) {
            CommandResult outcome = etcdctl.withInput(value).run("put", "k" + puts);
            if (outcome.exitCode() != 0) {
                assertTrue(outcome.output().contains(FULL), outcome::output);
                return puts;
            }
            assertFalse(puts > 100, "the quota has no effect");
        }
    }

    private static void refuses(ExternalCommand etcdctl, Object... command) throws IOException {
        CommandResult outcome = etcdctl.run(command);
        assertEquals(1, outcome.exitCode(), outcome::output);
        assertTrue(outcome.output().contains(FULL), outcome::output);
    }
}
