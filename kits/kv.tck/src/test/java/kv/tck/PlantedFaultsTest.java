package kv.tck;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import kv.api.spi.storage.Capability;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/// Checks that the conformance tests find each fault planted in an otherwise correct engine.
class PlantedFaultsTest {

    private final SegmentEngineTest kit = new SegmentEngineTest();
    private final String seedBefore = System.getProperty("kvd.seed");

    @BeforeEach
    void prepare(@TempDir Path folder) {
        kit.scratch = folder;
        System.setProperty("kvd.seed", "7");
    }

    @AfterEach
    void restoreTheSeed() {
        System.getProperties().compute("kvd.seed", (key, value) -> seedBefore);
    }

    @Test
    void findsABatchThatIsAcceptedTwice() throws IOException {
        assertFinds(EngineFault.ACCEPTS_A_BATCH_TWICE, kit::refusesABatchOutOfOrder,
                "must be refused");
    }

    @Test
    void findsAMissingLock() throws IOException {
        assertFinds(EngineFault.TAKES_NO_LOCK, kit::refusesADirectoryThatIsOpen, "must be refused");
    }

    @Test
    void findsUnnoticedDamageInAFolder() throws IOException {
        assertFinds(EngineFault.IGNORES_CHECKSUMS, kit::findsAFlippedBitAndNamesTheFile,
                "-Dkvd.seed=7");
    }

    @Test
    void findsAConstantExactSize() throws IOException {
        assertFinds(EngineFault.REPORTS_ONE_BYTE, kit::reportsTheSpaceOfItsRows, "grew by 0");
    }

    @Test
    void findsAConstantEstimate() throws IOException {
        kit.provider().capabilities().remove(Capability.EXACT_SIZES);
        assertFinds(EngineFault.REPORTS_ONE_BYTE, kit::reportsTheSpaceOfItsRows, "grew by 0");
    }

    @Test
    void findsASizeThatNeverShrinks() throws IOException {
        assertFinds(EngineFault.COUNTS_DELETED_ROWS, kit::reportsTheSpaceOfItsRows, "deleted rows");
    }

    @Test
    @Tag("slow")
    void findsABlockingDefragmentation() throws IOException {
        assertFinds(EngineFault.BLOCKS_WHILE_IT_DEFRAGMENTS,
                kit::servesDuringADefragmentationIfItSaysSo, "ONLINE_DEFRAGMENT");
    }

    @Test
    @Tag("slow")
    @Tag("java-25") // Java 21 cannot deny the loading of a library
    void findsUndeclaredNativeCode() throws IOException {
        assertFinds(EngineFault.HIDES_NATIVE_CODE, kit::holdsACommittedPrefixAfterAKill,
                "NATIVE_ACCESS");
        kit.scratch = kit.folder("declared");
        kit.provider().capabilities().add(Capability.NATIVE_ACCESS);
        assertDoesNotThrow(kit::holdsACommittedPrefixAfterAKill);
    }

    @Test
    @Tag("slow")
    void findsCommitsThatACrashLoses() throws IOException {
        kit.provider().capabilities().add(Capability.SURVIVES_PROCESS_CRASH);
        assertFinds(EngineFault.NONE, kit::holdsACommittedPrefixAfterAHaltInsideACommit,
                "-Dkvd.seed=7; round 0: SURVIVES_PROCESS_CRASH");
    }

    @Test
    @Tag("slow")
    void findsAFileThatIsNotSynced() throws IOException {
        assertFinds(EngineFault.SYNCS_NO_FILE, kit::holdsACommittedPrefixAfterALossOfPower,
                "-Dkvd.seed=7; power failure 0: cannot read");
    }

    @Test
    @Tag("slow")
    void findsAFolderThatIsNotSynced() throws IOException {
        assertFinds(EngineFault.SYNCS_THE_WRONG_FOLDER, kit::holdsACommittedPrefixAfterALossOfPower,
                "power failure 0: a synced commit is lost");
    }

    @Test
    @Tag("slow")
    void findsAWriteThatAPowerFailureTears() throws IOException {
        assertFinds(EngineFault.WRITES_IN_PLACE, kit::holdsACommittedPrefixAfterALossOfPower,
                "power failure 1: cannot read");
    }

    private void assertFinds(EngineFault fault, Executable test, String message)
            throws IOException {
        kit.plant(fault);
        kit.open();
        try {
            String failure = assertThrows(AssertionError.class, test).getMessage();
            assertTrue(failure.contains(message), failure);
        } finally {
            kit.close();
        }
    }
}
