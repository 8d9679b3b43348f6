package kv.plugin.storage.mapdb.pages;

import kv.api.spi.storage.StorageException;

/// A file of the store does not contain what was written to it.
public final class DamagedFile extends StorageException {

    private static final long serialVersionUID = 1L;

    DamagedFile(String message) {
        super(message, null);
    }
}
