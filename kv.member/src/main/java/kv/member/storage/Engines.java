package kv.member.storage;

import java.io.IOException;
import kv.api.spi.storage.StorageEngine;
import kv.store.wal.WalPosition;

/// The storage engine of a member, and its replacement when a snapshot of another member is
/// installed. Only one replacement is prepared at a time.
public interface Engines {

    /// The engine with which the member starts. It may be read-only until [#beginWriting].
    StorageEngine current();

    /// Called when the start has checked everything: makes the engine writable, and deletes what an
    /// interrupted replacement has left. Only the first call has an effect.
    ///
    /// @throws IOException if the data directory cannot be changed
    void beginWriting() throws IOException;

    /// Whether the engine keeps its data on disk. Otherwise it is loaded from the snapshot file at
    /// each start, so the file must not be deleted.
    boolean durable();

    /// A name for an open engine. It stays the same after a restart, and differs from that of every
    /// engine that replaces it. Any thread.
    String name(StorageEngine engine);

    /// Creates a second, empty engine. The name of its directory contains its position in the log.
    /// The next start ignores it unless the log has a snapshot record for this position, and the
    /// snapshot's file is gone. So that file must exist until the engine is [#filled].
    ///
    /// @throws IOException if the engine cannot be created
    StorageEngine prepare(WalPosition at) throws IOException;

    /// Called when the prepared engine is loaded and synced. Makes its directory durable, and then
    /// deletes the snapshot's file if the engine is [#durable].
    void filled(WalPosition at) throws IOException;

    /// Makes the prepared engine the current one. Atomic, and durable on return. The log must
    /// contain the snapshot record for its position. Called on kvd-engine.
    void adopt(WalPosition at);

    /// Closes and deletes the prepared engine and then the snapshot's file, as far as they exist.
    void discard(WalPosition at);

    /// Closes a replaced engine and deletes its files.
    void retire(StorageEngine replaced);

    /// Creates an instance with a single engine, for a member that never installs snapshots.
    static Engines only(StorageEngine engine) {
        return new SingleEngine(engine);
    }
}
