package kv.simulation.backup;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import kv.simulation.backup.RestoreOperator.RestoreResult;
import kv.simulation.backup.RestoreOperator.RestoredState;

/// Checks restores of one cluster to random times. A restored state must contain no later write
/// and every write that a leader had applied before that time. Both rules allow for the largest
/// clock error. Confined to the simulation's thread.
public final class RestoreTimeChecker {

    /// The tolerance for the time of a write. Members treat that time as known if it is accurate to
    /// a second.
    private static final long PRECISION_MS = 1_500;
    private static final long MAX_AFTER_ENTRY_MS = 5_000;

    private final ClusterGeneration generation;
    private final RestoreOperator operator;
    private final SplittableRandom random;
    /// The true date at which each entry was first applied by any member, and by a leader.
    private final List<Long> commitTimesMs = new ArrayList<>();
    private final List<Long> leaderApplyTimesMs = new ArrayList<>();
    private long maxClockErrorMs;

    /// Creates a checker that has not observed any entry yet.
    public RestoreTimeChecker(ClusterGeneration generation, RestoreOperator operator) {
        this.generation = generation;
        this.operator = operator;
        this.random = generation.site().world().random().split();
    }

    /// Records the dates of new entries and the member's clock error. Called after each simulation
    /// step, for each running member.
    ///
    /// @param dateMs the true date
    /// @param ownMs the date by the member's clock
    /// @param appliedIndex the member's applied index if it leads; otherwise 0
    public void onStep(long dateMs, long ownMs, long appliedIndex) {
        maxClockErrorMs = Math.max(maxClockErrorMs, Math.abs(ownMs - dateMs) + 1);
        while (commitTimesMs.size() < generation.log().lastIndex()) {
            commitTimesMs.add(dateMs);
        }
        while (leaderApplyTimesMs.size() < appliedIndex) {
            leaderApplyTimesMs.add(dateMs);
        }
    }

    /// Restores a time shortly after a random entry, from a random history.
    public void check(Optional<Path> keyFile) {
        var objects = generation.site().stored().objects();
        List<String> histories = operator.histories(objects, generation);
        if (histories.isEmpty()) {
            return;
        }
        long timeMs = leaderApplyTimesMs.get(
                random.nextInt(leaderApplyTimesMs.size() / 2, leaderApplyTimesMs.size()))
                + random.nextLong(MAX_AFTER_ENTRY_MS);
        RestoreResult outcome = operator.restore(objects, keyFile, "--history",
                histories.get(random.nextInt(histories.size())),
                "--to-time", Instant.ofEpochMilli(timeMs).toString());
        outcome.state().ifPresent(state -> {
            long earliest = revisionAt(leaderApplyTimesMs, timeMs - maxClockErrorMs - PRECISION_MS);
            require(state, timeMs, earliest, revisionAt(commitTimesMs, timeMs + maxClockErrorMs));
        });
    }

    private long revisionAt(List<Long> datesMs, long timeMs) {
        long index = datesMs.stream().filter(dateMs -> dateMs <= timeMs).count();
        return index == 0 ? 0 : generation.log().revisionAfter(index);
    }

    private void require(RestoredState state, long timeMs, long earliest, long latest) {
        generation.site().world().invariants().require(
                earliest <= state.revision() && state.revision() <= latest, "restore to a time",
                () -> timeMs + " gives " + state + ", but the revision then was from " + earliest
                        + " to " + latest);
    }
}
