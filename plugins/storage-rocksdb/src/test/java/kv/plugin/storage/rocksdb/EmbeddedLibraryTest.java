package kv.plugin.storage.rocksdb;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.spi.ToolProvider;
import kv.api.process.LibraryConflict;
import kv.api.process.ResourceShortage;
import kv.api.spi.storage.DamagedStorage;
import kv.api.spi.storage.StorageException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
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

    @Test
    void refusesARocksDbWithoutTheConstructorOfOptions(@TempDir Path changed) throws Exception {
        Path source = Files.writeString(changed.resolve("MutableColumnFamilyOptions.java"),
                "package org.rocksdb; public class MutableColumnFamilyOptions { }");
        assertEquals(0, ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err,
                "-cp", changed.toString(), "-d", changed.toString(), source.toString()));
        URL[] path = {changed.toUri().toURL(), locationOf(RocksProvider.class),
            locationOf(StorageException.class), locationOf(Status.class)};
        try (var loader = new URLClassLoader(path, null)) {
            Method load = loader.loadClass(RocksProvider.class.getName())
                    .getDeclaredMethod("loadLibrary");
            load.setAccessible(true);
            var refusal = assertThrows(InvocationTargetException.class, () -> load.invoke(null));
            String reason = LibraryConflict.in(refusal).orElseThrow().getMessage();
            assertTrue(reason.startsWith("the jar rocksdbjni lacks a constructor"), reason);
        }
    }

    private static URL locationOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }
}
