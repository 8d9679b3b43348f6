package kv.api.spi.storage;

/// The engine failed: data is unreadable, or a write or sync has failed. The instance is unusable.
/// The server stops and does not retry.
public class StorageException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /// @param message names the file and the position
    public StorageException(String message, Throwable cause) {
        super(message, cause);
    }
}
