package kv.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import kv.api.spi.audit.AuditProvider;
import kv.api.spi.audit.AuditRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests an installed audit plugin. The plugin gets this class from kvd's class loader, so both see
/// the same `RECORDS`.
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
public class AuditPluginTest {
    public static final BlockingQueue<Object> RECORDS = new LinkedBlockingQueue<>();

    @Test
    void aPluginHearsOfAutomaticCompactionsWithoutAFile(@TempDir Path folder)
            throws IOException, InterruptedException {
        PluginJars.writePlainJar(folder.resolve("plugins/a.jar"), AuditProvider.class,
                AuditPlugin.class);
        try (TestServer member = TestServer.start(folder.resolve("data"), "--audit-file=off",
                "--plugin-dir=" + folder.resolve("plugins"), "--auto-compaction-retention=100ms",
                "--heartbeat-interval=10", "--election-timeout=100")) {
            member.ask("/v3/kv/put", "{'key':'YQ=='}");
            AuditRecord record = (AuditRecord) RECORDS.take();
            assertEquals("member KV/AutoCompact", record.address() + " " + record.call());
            assertTrue(member.ask("/kvd/audit", "").contains("--audit-file=off"));
        }
        assertFalse(Files.exists(folder.resolve("data/member/audit.log")));
    }

    @Test
    void aFileThatCannotBeWrittenEndsTheStart(@TempDir Path folder) {
        assertTrue(assertThrows(StartException.class, () -> TestServer.start(
                folder.resolve("data"), "--audit-file=" + folder.resolve("missing/audit.log")))
                .getMessage().contains("cannot write"));
        assertFalse(Files.exists(folder.resolve("data")));
    }
}
