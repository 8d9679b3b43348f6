package kv.plugin.storage.mapdb.pages;

import kv.api.spi.storage.DamagedStorage;

/// A file of the store does not contain what was written to it.
public final class DamagedFile extends DamagedStorage {

    private static final long serialVersionUID = 1L;

    DamagedFile(String message) {
        super(message, null);
    }
}
