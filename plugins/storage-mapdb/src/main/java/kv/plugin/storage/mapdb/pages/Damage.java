package kv.plugin.storage.mapdb.pages;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import kv.api.spi.storage.StorageException;

/// Creates error messages for damaged files.
final class Damage {

    private Damage() {
    }

    /// @param offset position in the file where the damage starts
    /// @param what describes the damage
    static StorageException at(Path file, long offset, String what) {
        return new DamagedFile(file + " is damaged at offset " + offset + ": " + what);
    }

    static StorageException of(Path file, String what) {
        return new DamagedFile(file + ": " + what);
    }

    static StorageException failed(Path file, IOException e) {
        return new StorageException(file + " cannot be read or written: "
                + (e instanceof AccessDeniedException ? "permission denied" : e.getMessage()), e);
    }
}
