package kv.plugin.storage.rocksdb;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Optional;
import kv.api.process.LibraryConflict;
import kv.api.process.ResourceShortage;
import kv.api.spi.storage.DamagedStorage;
import kv.api.spi.storage.StorageException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/// The engine in a program that has chosen the locale and the version of RocksDB.
class EmbeddedLibraryTest {

    @ParameterizedTest
    @ValueSource(doubles = {0, 1, 0.125, 0.00001, 2.5 / 7})
    void writesAShareWithoutADecimalSeparator(double share) {
        String text = CleaningOptions.of(true, share).toString().replaceFirst(".*cutoff=", "");
        assertTrue(text.matches("\\d+e-\\d+"), text);
        assertEquals(share, Double.parseDouble(text));
    }

    @Test
    void recognisesAFullDiskByItsCode() {
        var full = new RocksDBException("While appending: plein",
                new Status(Status.Code.Corruption, Status.SubCode.NoSpace, ""));
        StorageException failure = OpenFailure.of(Path.of("db"), full);
        assertEquals(Optional.of(ResourceShortage.SPACE), ResourceShortage.in(failure));
        assertFalse(failure instanceof DamagedStorage);
    }

    @Test
    void refusesAnOlderRocksDb() {
        StorageException refusal =
                assertThrows(StorageException.class, () -> RocksProvider.requireVersion(9, 11));
        assertEquals("the jar rocksdbjni has RocksDB 9.11, but kvd needs 11.8",
                refusal.getMessage());
        assertTrue(LibraryConflict.in(refusal).isPresent());
        assertThrows(StorageException.class, () -> RocksProvider.requireVersion(11, 7));
        assertDoesNotThrow(() -> RocksProvider.requireVersion(12, 0));
    }
}
