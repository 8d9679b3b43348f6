package kv.simulation.backup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kv.simulation.checker.CorruptionSpreadChecker;

/// Checks that no restore returns the wrong value that the [CorruptionSpreadChecker] tracks. It
/// restores the moment of each stored snapshot and the end of the backup, without knowing which
/// members were contradicted or who wrote a snapshot. Confined to the simulation's thread.
public final class WithdrawalChecker {

    private static final String RULE = "no restore returns contradicted data";

    private final BackupSite site;
    private final RestoreOperator operator;

    /// @param directory a real directory, for the files that the restores write
    public WithdrawalChecker(BackupSite site, Path directory) {
        this.site = site;
        operator = new RestoreOperator(site, directory);
    }

    /// Requires that each restore has the right value or refuses a withdrawn snapshot, and that the
    /// end of the backup can be restored.
    public void requireOnlyRightData(long revision) {
        require(!isEndWrong(), () -> "the end has the wrong value");
        // With clocks that differ by minutes, the restore may ask for the history.
        List<RestoreOperator.RestoredState> ends = site.intactSnapshots().stream()
                .map(StoredPiece::history).distinct()
                .flatMap(id -> restore("--history", id).state().stream()).toList();
        require(ends.stream().anyMatch(end -> end.revision() == revision)
                && ends.stream().noneMatch(WithdrawalChecker::isWrong),
                () -> "revision " + revision + " is the newest, and the ends are " + ends);
        for (RestoreOperator.RestoreResult outcome : restoreSnapshots()) {
            require(outcome.state().map(state -> !isWrong(state))
                    .orElseGet(() -> outcome.errorOutput().contains("--allow-withdrawn")),
                    () -> "a restore gives " + outcome);
        }
    }

    /// Whether a restore of the backup's end with these flags has the wrong value.
    public boolean isEndWrong(String... flags) {
        return restore(flags).state().filter(WithdrawalChecker::isWrong).isPresent();
    }

    /// How many of the snapshots' moments have the wrong value, if restored with these flags.
    public long countWrongMoments(String... flags) {
        return restoreSnapshots(flags).stream().flatMap(outcome -> outcome.state().stream())
                .filter(WithdrawalChecker::isWrong).count();
    }

    private List<RestoreOperator.RestoreResult> restoreSnapshots(String... flags) {
        return site.intactSnapshots().stream().map(snapshot -> restore(Stream.concat(
                Stream.of("--history", snapshot.history(), "--to-index=" + snapshot.lastIndex()),
                Stream.of(flags)).toArray(String[]::new))).toList();
    }

    private RestoreOperator.RestoreResult restore(String... flags) {
        return operator.restore(site.stored().objects(), Optional.empty(), flags);
    }

    private static boolean isWrong(RestoreOperator.RestoredState state) {
        try {
            return CorruptionSpreadChecker.hasWrongValue(
                    BackupRestorer.view(state.file(), state.index()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void require(boolean holds, Supplier<String> facts) {
        site.world().invariants().require(holds, RULE,
                () -> facts.get() + "\n" + operator.list(site.stored().objects()));
    }
}
