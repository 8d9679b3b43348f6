package kv.server.assembly;

import kv.api.spi.storage.StorageEngine;
import kv.member.log.Log;

/// Defragments the storage engine before the member starts, if that frees enough space
/// (`--bootstrap-defrag-threshold-megabytes`).
public final class StartDefragmentation {

    private static final Log LOG = Log.of(StartDefragmentation.class);

    private StartDefragmentation() {
    }

    /// Runs the defragmentation if it is due.
    ///
    /// @param thresholdBytes minimum unused space; 0 turns the defragmentation off
    public static void run(StorageEngine engine, long thresholdBytes) {
        if (thresholdBytes == 0) {
            return;
        }
        StorageEngine.Sizes sizes = engine.sizes();
        Object[] fields = {
            "current-db-size-bytes", sizes.totalBytes(),
            "current-db-size-in-use-bytes", sizes.inUseBytes(),
            "bootstrap-defrag-threshold-bytes", thresholdBytes
        };
        if (sizes.totalBytes() - sizes.inUseBytes() < thresholdBytes) {
            LOG.info("Skipping defragmentation", fields);
            return;
        }
        LOG.info("defragmenting", fields);
        engine.defragment();
        LOG.info("finished defragmenting",
                "current-db-size-bytes", engine.sizes().totalBytes());
    }
}
