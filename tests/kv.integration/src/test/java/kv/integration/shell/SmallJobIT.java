package kv.integration.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import kv.harness.Await;
import kv.harness.LinkedImage;
import kv.harness.ProcessMember;
import kv.harness.RunningProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// kvsh in a job with little memory. Only anonymous memory counts, because the kernel can take the
/// pages of files back.
@Tag("long")
class SmallJobIT {

    /// Of a job's 64 MB, the kernel needs some for its tables and for the files in use.
    private static final long MAX_ANONYMOUS_KB = 56 << 10;

    @Test
    void savesASnapshotThatIsLargerThanItsMemory(@TempDir Path folder) throws IOException {
        try (ProcessMember member = ProcessMember.kvd(folder.resolve("m")).start()) {
            byte[] value = new byte[1 << 20];
            for (int i = 0; i < 100; i++) {
                new Random(i).nextBytes(value);
                member.rpc().put("k" + i, value);
            }
            RunningProcess job = LinkedImage.BUILT.kvsh().start(
                    "--endpoints", member.clientUrl(), "snapshot", "save", folder.resolve("db"));
            long mostKb = 0;
            while (job.isAlive()) {
                mostKb = Math.max(mostKb, anonymousKb(job.pid()));
                Await.pause(20);
            }
            assertEquals(0, job.awaitExit());
            assertTrue(mostKb > 0 && mostKb < MAX_ANONYMOUS_KB, mostKb + " KB");
        }
    }

    private static long anonymousKb(long pid) {
        try {
            return Files.readAllLines(Path.of("/proc/" + pid + "/status")).stream()
                    .filter(line -> line.startsWith("RssAnon:"))
                    .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", ""))).sum();
        } catch (IOException ended) {
            return 0;
        }
    }
}
