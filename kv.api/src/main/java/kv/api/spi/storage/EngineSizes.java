package kv.api.spi.storage;

import java.util.LinkedHashMap;
import java.util.Map;
import kv.api.text.SizeText;

/// Reads the `--storage-option` settings that override the planned cache and write buffer sizes of
/// a storage engine.
public final class EngineSizes {

    /// The setting that replaces [StorageOptions#cacheBytes].
    public static final String CACHE_SIZE = "cache-size";
    /// The setting that replaces [StorageOptions#writeBufferBytes].
    public static final String WRITE_BUFFER_SIZE = "write-buffer-size";

    private static final long MIN_BYTES = 1 << 20;

    private EngineSizes() {
    }

    /// Returns the options with the two size settings applied, and removed from the remaining
    /// settings.
    ///
    /// @throws StorageException if a value is no size
    public static StorageOptions apply(StorageOptions options) {
        Map<String, String> others = new LinkedHashMap<>(options.settings());
        long cacheBytes = removeSizeSetting(others, CACHE_SIZE, options.cacheBytes());
        long writeBufferBytes =
                removeSizeSetting(others, WRITE_BUFFER_SIZE, options.writeBufferBytes());
        return new StorageOptions(cacheBytes, writeBufferBytes, others);
    }

    private static long removeSizeSetting(Map<String, String> settings, String name,
            long plannedBytes) {
        String text = settings.remove(name);
        long bytes = text == null ? plannedBytes : SizeText.parse(text).orElse(0);
        if (text != null && bytes < MIN_BYTES) {
            throw new StorageException("--storage-option " + name + "=" + text
                    + " is not a size of at least 1m; use a value such as 64m or 2g", null);
        }
        return bytes;
    }
}
