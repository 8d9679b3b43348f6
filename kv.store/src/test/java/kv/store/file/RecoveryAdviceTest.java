package kv.store.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.List;
import kv.api.spi.storage.DamagedStorage;
import kv.api.spi.storage.StorageException;
import org.junit.jupiter.api.Test;

class RecoveryAdviceTest {

    private static void assertAdvises(String words, Throwable cause) {
        String advice = RecoveryAdvice.forFailure(new StorageException("the engine failed", cause));
        assertTrue(advice.contains(words), advice);
        assertFalse(advice.contains("damage") || advice.contains("remove"), advice);
    }

    @Test
    void aShortageIsNoDamage() {
        assertAdvises("ulimit -n", new DamagedStorage("a.sst: Too many open files", null));
        assertAdvises("more memory", new IOException("Cannot allocate memory"));
        assertAdvises("free space", new IOException("Disk quota exceeded"));
        assertAdvises("writable", new AccessDeniedException("/data"));
        assertAdvises("writable", new IOException("Read-only file system"));
    }

    @Test
    void anUnknownFailureIsNoDamage() {
        assertAdvises("correct what the error names", new UnsatisfiedLinkError("no sqlite"));
    }

    @Test
    void damageIsReportedByTypeOrInWords() {
        assertEquals(RecoveryAdvice.FOR_DAMAGED_ENGINE, RecoveryAdvice.forFailure(
                new StorageException("failed", new DamagedStorage("a.sst is missing", null))));
        assertEquals(RecoveryAdvice.FOR_DAMAGED_ENGINE, RecoveryAdvice.forFailure(
                new StorageException("pages is damaged at offset 8", null)));
    }

    @Test
    void aFullDiskMayLackInodes() {
        var full = new IOException("No space left on device");
        assertAdvises("df -i", full);
        for (BrokenStore failure : List.of(BrokenStore.naming(Path.of("f"), full),
                BrokenStore.writing(Path.of("f"), 0, 7, 2L << 30, full))) {
            assertTrue(failure.getMessage().contains("df -i"), failure::getMessage);
        }
    }

    @Test
    void unknownFreeSpaceIsNotPrinted() {
        String message = BrokenStore.writing(Path.of("f"), 0, 7, Long.MAX_VALUE,
                new IOException("No space left on device")).getMessage();
        assertTrue(message.startsWith("No space to write 7 bytes at offset 0 of f. Next"), message);
    }
}
