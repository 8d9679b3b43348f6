package kv.api.spi.storage;

import java.util.Map;

/// Memory limits and settings of an engine.
///
/// @param cacheBytes memory for cached blocks or pages, outside the Java heap if possible
/// @param writeBufferBytes memory for writes that are not yet in files
/// @param settings settings that only this engine has, from `--storage-option name=value`
public record StorageOptions(
        long cacheBytes, long writeBufferBytes, Map<String, String> settings) {

    /// Defaults for a small server: 32 MiB of cache and 16 MiB of write buffers.
    public static StorageOptions small() {
        return new StorageOptions(32L << 20, 16L << 20, Map.of());
    }

    /// For engines without their own settings: rejects settings, because they would have no effect.
    ///
    /// @param engine the engine's name
    /// @throws StorageException if there are any settings
    public void requireNoSettings(String engine) {
        if (!settings.isEmpty()) {
            throw new StorageException("storage engine " + engine + " has no setting "
                    + String.join(", ", settings.keySet()) + "; omit --storage-option", null);
        }
    }
}
