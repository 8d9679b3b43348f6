package kv.api.spi.storage;

/// The files of an engine are not what was written: a checksum or a format is wrong, or a file is
/// missing. Only for this exception does the server advise to replace the member, so it is not for
/// a wrong setting, or for a lack of files, memory, space or rights.
public class DamagedStorage extends StorageException {

    private static final long serialVersionUID = 1L;

    /// @param message names the file and the position
    public DamagedStorage(String message, Throwable cause) {
        super(message, cause);
    }
}
