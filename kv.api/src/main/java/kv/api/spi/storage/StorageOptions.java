package kv.api.spi.storage;

import java.util.LinkedHashMap;
import java.util.Map;
import kv.api.text.SizeText;

/// Memory limits and settings of an engine.
///
/// @param cacheBytes memory for cached blocks or pages, outside the Java heap if possible
/// @param writeBufferBytes memory for writes that are not yet in files
/// @param settings settings that only this engine has, from `--storage-option name=value`
public record StorageOptions(
        long cacheBytes, long writeBufferBytes, Map<String, String> settings) {

    /// The setting that replaces `cacheBytes`, see [#withSizeSettings].
    public static final String CACHE_SIZE = "cache-size";
    /// The setting that replaces `writeBufferBytes`, see [#withSizeSettings].
    public static final String WRITE_BUFFER_SIZE = "write-buffer-size";

    private static final long MIN_BYTES = 1 << 20;

    /// Defaults for a small server: 32 MiB of cache and 16 MiB of write buffers.
    public static StorageOptions small() {
        return new StorageOptions(32L << 20, 16L << 20, Map.of());
    }

    /// For engines that let the user set their sizes: returns these options with the sizes from the
    /// settings [#CACHE_SIZE] and [#WRITE_BUFFER_SIZE], and without these settings.
    ///
    /// @throws StorageException if a value is no size
    public StorageOptions withSizeSettings() {
        Map<String, String> others = new LinkedHashMap<>(settings);
        others.remove(CACHE_SIZE);
        others.remove(WRITE_BUFFER_SIZE);
        return new StorageOptions(
                size(CACHE_SIZE, cacheBytes), size(WRITE_BUFFER_SIZE, writeBufferBytes), others);
    }

    private long size(String name, long standard) {
        String text = settings.get(name);
        long bytes = text == null ? standard : SizeText.parse(text).orElse(0);
        if (text != null && bytes < MIN_BYTES) {
            throw new StorageException("--storage-option " + name + "=" + text
                    + " is not a size of at least 1m; use a value such as 64m or 2g", null);
        }
        return bytes;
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
