package kv.member.config;

import java.util.Map;
import java.util.Optional;

/// Settings of the storage engine.
///
/// @param engine name of the storage engine, `--storage-engine`
/// @param options settings that the engine interprets, `--storage-option name=value`
/// @param commitIntervalNs maximum time between two engine commits
/// @param commitOperations number of operations that triggers an earlier commit
/// @param compactionBatch number of revisions that a compaction deletes in one batch
/// @param compactionPauseNs time between two batches of a compaction
/// @param startDefragBytes unused space that triggers a defragmentation at the start; 0 for never
/// @param fsync whether to call fsync; false with `--unsafe-no-fsync`, for tests only
/// @param plugins the plugins, among which the engine is
/// @param backup the continuous backup; empty for none
public record StorageConfig(
        String engine,
        Map<String, String> options,
        long commitIntervalNs,
        int commitOperations,
        int compactionBatch,
        long compactionPauseNs,
        long startDefragBytes,
        boolean fsync,
        PluginConfig plugins,
        Optional<BackupConfig> backup) {

    /// The default engine.
    public static final String DEFAULT_ENGINE = "rocksdb";
}
