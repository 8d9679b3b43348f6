package kv.tck;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import kv.api.spi.storage.Capability;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageOptions;
import kv.api.spi.storage.StorageProvider;
import kv.tck.IndexedFile.CheckGap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Checks that the damage test, with its default number of bit flips, fails every engine that omits
/// one integrity check.
@Tag("slow")
class UncheckedDamageTest {

    private final long seed = Long.getLong("kvd.seed", 1);
    @TempDir
    private Path folder;

    private record Provider(String name, Set<Capability> capabilities, CheckGap gap)
            implements StorageProvider {

        @Override
        public StorageEngine open(Path directory, StorageOptions options) {
            return new IndexedEngine(directory, gap);
        }

        @Override
        public Optional<StorageEngine> openReadOnly(Path directory, StorageOptions options) {
            return gap == CheckGap.READ_ONLY
                    ? Optional.of(new IndexedEngine(directory, CheckGap.GET)) : Optional.empty();
        }
    }

    @Test
    void passesTheEngineThatChecksAll() {
        assertDoesNotThrow(() -> runDamageContract(CheckGap.NONE));
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
    void failsAnEngineWith(CheckGap gap) {
        String failure =
                assertThrows(AssertionError.class, () -> runDamageContract(gap)).getMessage();
        assertTrue(failure.startsWith("repeat with -Dkvd.seed=" + seed + "; bit "), failure);
    }

    private void runDamageContract(CheckGap gap) throws IOException {
        StorageDamageContract kit = new StorageDamageContract() {
            @Override
            protected StorageProvider provider() {
                return new Provider("indexed", Set.of(Capability.DURABLE), gap);
            }
        };
        kit.scratch = folder;
        kit.damageEachPart(seed, StorageDamageContract.AIMED_FLIPS);
    }
}
