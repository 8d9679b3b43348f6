package kv.server.assembly;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.util.List;
import kv.api.process.LibraryConflict;
import kv.api.spi.storage.DamagedStorage;
import kv.member.config.PluginConfig;
import kv.member.config.RefusedStart;
import kv.server.plugin.PluginCatalog;
import org.junit.jupiter.api.Test;

class StartFailureTest {

    @Test
    void reportsTheFileThatCannotBeUsed() {
        RefusedStart refusal = StartFailure.of(new UncheckedIOException(
                "cannot open the storage engine", new AccessDeniedException("/data/member")));
        assertEquals("cannot open the storage engine", refusal.getMessage());
        assertTrue(refusal.reason().contains("AccessDeniedException: /data/member"));
        assertTrue(refusal.nextStep().isPresent());
    }

    @Test
    void blamesALibraryAndNotTheDataForAnErrorOfLinkage() {
        var error = new ExceptionInInitializerError(new IllegalStateException("gencode 4.26.0"));
        RefusedStart refusal = StartFailure.of(error);
        assertEquals("a library does not fit kvd", refusal.getMessage());
        assertTrue(refusal.reason().contains("gencode 4.26.0"), refusal.reason());
        for (Throwable failure : List.of(error, new DamagedStorage("a file is damaged", error))) {
            assertEquals(LibraryConflict.NEXT_STEP,
                    StartFailure.of(failure).nextStep().orElseThrow());
        }
        assertTrue(StartFailure.of(new UnsatisfiedLinkError("failed to map segment")).nextStep()
                .orElseThrow().matches(".*java.io.tmpdir.*ROCKSDB_SHAREDLIB_DIR.*"));
    }

    @Test
    void reportsAMissingPluginDirectory() {
        PluginConfig nowhere = PluginConfig.of("/no/such/place", List.of(), List.of());
        UncheckedIOException failure = assertThrows(
                UncheckedIOException.class, () -> PluginCatalog.open(nowhere));
        assertTrue(StartFailure.of(failure).reason().contains("/no/such/place"));
    }
}
