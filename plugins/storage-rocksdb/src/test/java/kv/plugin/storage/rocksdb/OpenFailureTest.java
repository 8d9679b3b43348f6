package kv.plugin.storage.rocksdb;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;

/// Tests the translation of RocksDB's error messages.
class OpenFailureTest {

    @TempDir
    Path directory;

    private void explains(String reason, String file, String words) {
        String told = OpenFailure.explain(
                directory, new RocksDBException(reason.replace("FILE", directory + "/" + file)));
        assertTrue(told.contains(words), told);
    }

    @Test
    void distinguishesLockedFromDamagedFiles() {
        RocksProvider.loadLibrary();
        explains("While lock file: FILE: Resource temporarily unavailable", "LOCK", "is in use");
        explains("lock hold by current process, acquire time 1 acquiring thread 2: FILE: No locks"
                + " available", "LOCK", "is in use");
        explains("While open a file for lock: FILE: Permission denied", "LOCK",
                "cannot be opened");
        explains("IO error: While open a file for random read: FILE: Too many open files  The file"
                + " MANIFEST-000005 may be corrupted.", "000009.sst", "cannot be opened");
        explains("While mmap: FILE: Cannot allocate memory", "000009.sst", "cannot be opened");
        explains("While appending: FILE: Disk quota exceeded", "000009.sst", "cannot be opened");
        explains("block checksum mismatch: stored = 1, computed = 2, type = 4  in FILE offset 0"
                + " size 7", "000009.sst", "is damaged: block checksum mismatch");
    }
}
