package kv.member.storage.snapshot;

import java.io.IOException;
import java.io.UncheckedIOException;
import kv.api.spi.storage.StorageException;

/// One step of loading a snapshot into a new storage engine.
interface SnapshotLoadStep {

    void load() throws IOException;

    /// Runs a step. An invalid row or a failure of the new engine only refuses the snapshot,
    /// because the member's own state is intact.
    static void run(SnapshotLoadStep step) throws IOException {
        try {
            step.load();
        } catch (UncheckedIOException | StorageException | IllegalArgumentException failed) {
            throw new IOException(failed.getMessage(), failed);
        }
    }
}
