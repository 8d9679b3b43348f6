package kv.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import kv.api.spi.storage.StorageException;
import kv.member.cluster.RemovedMember;
import kv.store.file.BrokenStore;
import kv.store.range.InconsistentStore;
import org.junit.jupiter.api.Test;

/// Scripts and service units depend on the exit codes, so their meaning must never change.
class ExitCodeTest {

    private static final Path FILE = Path.of("file");
    private static final IOException FAILED = new IOException("Input/output error");
    private static final IOException FULL = new IOException("No space left on device");

    private static void assertCode(int number, Throwable failure) {
        assertEquals(number, ExitCode.of(failure).number(), failure::toString);
    }

    @Test
    void failuresOfARunningMemberHaveFixedCodes() {
        assertCode(0, new RemovedMember());
        assertCode(3, new OutOfMemoryError());
        assertCode(64, new IllegalStateException("a broken invariant"));
        assertCode(64, new InconsistentStore("a broken invariant"));
        assertCode(65, BrokenStore.writing(FILE, 0, 1, 2, FULL));
        assertCode(65, new StorageException("No space left on device", FULL));
        assertCode(66, BrokenStore.writing(FILE, 0, 1, 2, FAILED));
        assertCode(67, BrokenStore.syncing(FILE, FAILED));
        assertCode(68, BrokenStore.reading(FILE, 0, FAILED));
        assertCode(69, BrokenStore.naming(FILE, FAILED));
        assertCode(69, new StorageException("000009.sst: Too many open files", null));
        assertCode(69, new StorageException("000009.sst: Permission denied", null));
        assertCode(3, new StorageException("While mmap: Cannot allocate memory", null));
        assertCode(65, new StorageException("Disk quota exceeded", null));
        assertCode(70, BrokenStore.corrupt(FILE, 0, "a checksum differs"));
        assertCode(70, InconsistentStore.missingRow(2, 0));
        assertCode(71, new StorageException("the engine has failed", FAILED));
        assertCode(72, BrokenStore.displaced(FILE, "was deleted"));
    }

    @Test
    void startUpErrorsHaveEtcdsCodes() {
        assertEquals(0, ExitCode.STOPPED.number());
        assertEquals(1, ExitCode.REFUSED.number());
        assertEquals(2, ExitCode.BAD_COMMAND_LINE.number());
    }
}
