package kv.simulation.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import kv.member.backup.archive.BackupArchive;
import kv.member.backup.archive.BackupHistory;
import kv.member.backup.archive.BackupPiece;
import kv.member.backup.archive.DamagedPiece;
import kv.simulation.backup.BackupRestorer;
import kv.simulation.backup.HealthChecker;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Simulated clusters with faults write a backup to a failing target. Restores to random revisions
/// must equal the model, and so must a backup that a leader reports as healthy despite damage and
/// disasters. `-Dkvd.seed=N` runs only one seed, `-Dkvd.backup.seeds=N` the seeds 1 to N.
@Tag("seeds")
class BackupSimulationTest {

    static LongStream seeds() {
        Long one = Long.getLong("kvd.seed");
        return one != null ? LongStream.of(one)
                : LongStream.rangeClosed(1, Long.getLong("kvd.backup.seeds", 4));
    }

    @Tag("long")
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void restoresEqualTheModel(long seed) {
        assertTrue(Simulation.run(seed, Settings.of(seed).withBackup()).entries() > 0);
    }

    @Tag("long")
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void whatIsReportedAsHealthyCanBeRestored(long seed, @TempDir Path directory) {
        HealthChecker.ConfirmationCounts counts = DisasterSimulation.run(seed, directory);
        assertTrue(counts.byDefault() + counts.byHistory() > 0, counts::toString);
    }

    @Test
    void aPlantedGapIsFound() throws IOException {
        Simulation simulation = new Simulation(1, Settings.of(1).withSeconds(15).withBackup());
        simulation.run();
        BackupArchive archive = new BackupArchive(simulation.backup());
        BackupHistory intact = archive.histories().stream()
                .filter(history -> history.snapshots().size() > 1).findFirst().orElseThrow();
        BackupPiece snapshot = intact.snapshots().getFirst();
        long lost = intact.snapshots().get(1).lastIndex();
        assertEquals(List.of(), intact.gaps());

        intact.logs().stream().filter(log -> log.firstIndex() <= lost && lost <= log.lastIndex())
                .forEach(log -> simulation.backup().delete(log.name()));

        BackupHistory damaged = archive.histories().stream()
                .filter(history -> history.id().equals(intact.id())).findFirst().orElseThrow();
        BackupHistory.Gap gap = damaged.gaps().getFirst();
        assertTrue(gap.firstIndex() <= lost && lost <= gap.lastIndex(), gap::toString);
        assertEquals("the entries " + gap.firstIndex() + " to " + gap.lastIndex() + " of history "
                + intact.id() + " are missing", assertThrows(DamagedPiece.class,
                        () -> BackupRestorer.view(archive, damaged, snapshot, Long.MAX_VALUE))
                .getMessage());
        long reachable = gap.lastRestorable().orElseThrow().revision();
        assertEquals(reachable,
                BackupRestorer.view(archive, damaged, snapshot, reachable).revision());
    }
}
