package kv.integration.sick;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import kv.harness.Await;
import kv.harness.ProcessMember;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A sole voter, whose loops share one thread, logs what it waits for.
@Tag("slow")
class HangWarningsIT {

    @TempDir
    Path folder;

    @Test
    void theLogNamesSyncsThatAreSlowAndThoseThatStillHang() throws IOException {
        Path backup = Files.createDirectory(folder.resolve("backup"));
        try (ProcessMember member = ProcessMember.kvd(folder.resolve("member"))
                .with("--snapshot-count=1", "--backup-url=" + backup.toUri())) {
            var disk = new SlowDisk(member);
            member.start();
            disk.setSyncDelay(Duration.ofMillis(2_500));
            member.rpc().put("key", "slow");
            // The engine and the backup have yet to sync that put.
            disk.setSyncDelay(Duration.ofHours(1));
            try {
                assertFalse(member.log().contains("still waiting"), member::log);
                awaitLine(member, "slow fdatasync");
                awaitLine(member, "still waiting for the storage engine");
                awaitLine(member, "still waiting for the target of the backup");
                // Only now, or the hanging thread would not pass the first put to the engine.
                CompletableFuture.runAsync(
                        () -> member.rpc().put("key", "hangs"), Thread::startVirtualThread);
                awaitLine(member, "still waiting for the disk of the log");
            } finally {
                disk.setSyncDelay(Duration.ZERO);
            }
        }
    }

    private static void awaitLine(ProcessMember member, String text) throws IOException {
        Await.until("the log has: " + text, () -> member.log().contains(text));
    }
}
