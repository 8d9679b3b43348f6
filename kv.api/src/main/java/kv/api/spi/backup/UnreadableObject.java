package kv.api.spi.backup;

import java.io.IOException;

/// Thrown if a backup object was read but cannot be decrypted with the given keys. Unlike after a
/// failure of the target, retrying does not help.
public final class UnreadableObject extends IOException {

    private static final long serialVersionUID = 1L;

    /// Creates the failure with a message that names the object.
    public UnreadableObject(String message) {
        super(message);
    }
}
