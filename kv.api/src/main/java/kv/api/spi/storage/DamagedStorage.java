package kv.api.spi.storage;

/// Thrown if a storage engine's files are corrupt: a checksum or a format is wrong, or a file is
/// missing. The server then advises replacing the member, so do not throw this exception for a
/// wrong setting, or for a lack of file descriptors, memory, disk space or permissions.
public class DamagedStorage extends StorageException {

    private static final long serialVersionUID = 1L;

    /// @param message names the file and the position
    public DamagedStorage(String message, Throwable cause) {
        super(message, cause);
    }
}
