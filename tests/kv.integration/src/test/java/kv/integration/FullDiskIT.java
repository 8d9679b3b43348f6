package kv.integration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import kv.harness.ProcessMember;
import kv.harness.RpcClient;
import kv.integration.program.SmallDisk;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Fills the file system of a server. After the server has exited, the file system is enlarged and
/// the same server starts again on it.
@Tag("slow")
class FullDiskIT {

    private static final String VALUE = "v".repeat(1_000_000);
    private static final int MOST_PUTS = 200;

    @Test
    void stopsBeforeItAcknowledgesAndKeepsWhatItDid(@TempDir Path directory) throws IOException {
        try (SmallDisk disk = new SmallDisk(directory, "100m");
                ProcessMember server =
                        ProcessMember.kvd(directory.resolve("data")).launchedBy(disk::enter)) {
            int acknowledged = fill(server.start().rpc());
            assertTrue(acknowledged > 10 && acknowledged < MOST_PUTS, "puts: " + acknowledged);
            String fatal = server.process().awaitLine("\"level\":\"fatal\"");
            assertTrue(fatal.contains(directory.resolve("data/member").toString()), fatal);
            assertTrue(fatal.contains("No space"), fatal);
            assertEquals(65, server.process().awaitExit());

            disk.resize("400m");
            server.start();
            for (int i = 0; i < acknowledged; i++) {
                assertTrue(VALUE.equals(server.rpc().get("key-" + i)), "the value of key-" + i);
            }
        }
    }

    /// Returns the number of puts before the first failure.
    private static int fill(RpcClient client) {
        for (int puts = 0; puts < MOST_PUTS; puts++) {
            try {
                client.put("key-" + puts, VALUE);
            } catch (StatusRuntimeException full) {
                return puts;
            }
        }
        return MOST_PUTS;
    }
}
