package kv.plugin.storage.rocksdb;

import java.lang.reflect.Constructor;
import java.lang.reflect.InaccessibleObjectException;
import java.math.BigDecimal;
import kv.api.spi.storage.StorageException;
import org.rocksdb.MutableColumnFamilyOptions;

/// The options that a step of [BlobCleaning] changes in the open database. Stateless.
///
/// RocksDB gets such options as text, and reads numbers in the locale of the process. With a
/// decimal comma, it reads `0.125` as 0. Every locale reads `125e-3` rightly, but the builder of
/// these options cannot write that, so this calls the constructor behind it.
final class CleaningOptions {

    private static final String[] NAMES = {"disable_auto_compactions",
        "enable_blob_garbage_collection", "blob_garbage_collection_age_cutoff"};

    private CleaningOptions() {
    }

    /// Fails if the constructor cannot be called. The first cleaning may come days after the start.
    static void probe() {
        of(false, 0);
    }

    /// @param paused whether RocksDB starts no compactions itself
    /// @param oldestShare the fraction of all blob files, oldest first, from which compactions move
    ///     the values
    static MutableColumnFamilyOptions of(boolean paused, double oldestShare) {
        BigDecimal share = BigDecimal.valueOf(oldestShare);
        String[] values = {Boolean.toString(paused), Boolean.toString(oldestShare > 0),
            share.unscaledValue() + "e" + -share.scale()};
        try {
            Constructor<MutableColumnFamilyOptions> constructor = MutableColumnFamilyOptions.class
                    .getDeclaredConstructor(String[].class, String[].class);
            constructor.setAccessible(true);
            return constructor.newInstance(NAMES, values);
        } catch (ReflectiveOperationException | InaccessibleObjectException e) {
            String reason = "the jar rocksdbjni lacks a constructor that kvd needs: " + e;
            throw new StorageException(reason, new LinkageError(reason));
        }
    }
}
