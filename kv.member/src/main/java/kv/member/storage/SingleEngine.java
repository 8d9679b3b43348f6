package kv.member.storage;

import java.io.IOException;
import kv.api.spi.storage.StorageEngine;
import kv.store.wal.WalPosition;

/// A single engine that is never replaced.
///
/// @param current the engine
record SingleEngine(StorageEngine current) implements Engines {

    @Override
    public void beginWriting() {
        // the engine is writable already
    }

    @Override
    public boolean durable() {
        return true;
    }

    @Override
    public String name(StorageEngine engine) {
        return "";
    }

    @Override
    public StorageEngine prepare(WalPosition at) throws IOException {
        throw new IOException("this member cannot install snapshots");
    }

    @Override
    public void filled(WalPosition at) {
        throw new IllegalStateException("no engine was prepared");
    }

    @Override
    public void adopt(WalPosition at) {
        throw new IllegalStateException("no engine was prepared");
    }

    @Override
    public void discard(WalPosition at) {
        // nothing to discard: no engine is ever prepared
    }

    @Override
    public void retire(StorageEngine replaced) {
        throw new IllegalStateException("no engine was replaced");
    }
}
