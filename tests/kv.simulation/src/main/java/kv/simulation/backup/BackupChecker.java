package kv.simulation.backup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import kv.member.backup.archive.BackupArchive;
import kv.member.backup.archive.BackupHistory;
import kv.member.backup.archive.BackupMoment;
import kv.member.backup.archive.BackupPiece;
import kv.simulation.checker.CommittedLog;
import kv.simulation.world.World;
import kv.store.mvcc.ReadView;

/// Restores the backup to random revisions and times while the cluster runs, and compares the
/// results with the model. Confined to the simulation's thread.
public final class BackupChecker {

    private static final long CHECK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(8);

    private final World world;
    private final CommittedLog log;
    private final BackupArchive archive;
    private final SplittableRandom random;

    /// Creates the checker and schedules its periodic checks.
    public BackupChecker(World world, CommittedLog log, MapTarget stored) {
        this.world = world;
        this.log = log;
        this.archive = new BackupArchive(stored);
        this.random = world.random().split();
        scheduleCheck();
    }

    private void scheduleCheck() {
        world.timeline().after(CHECK_INTERVAL_NS, () -> {
            List<BackupHistory> all = restorableHistories();
            if (!all.isEmpty()) {
                check(all.get(random.nextInt(all.size())));
            }
            scheduleCheck();
        });
    }

    /// Checks all backup histories, and that one of them ends at the given revision.
    public void checkAll(long revision) {
        List<BackupHistory> all = restorableHistories();
        require(all.stream().anyMatch(one -> one.spans().getLast().to().revision() == revision),
                () -> "no history reaches revision " + revision);
        for (BackupHistory history : all) {
            check(history);
            BackupHistory.RestorableSpan span = history.spans().getLast();
            restore(history, span.to().revision());
        }
    }

    private List<BackupHistory> restorableHistories() {
        try {
            return archive.histories().stream()
                    .filter(history -> !history.snapshots().isEmpty()).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void check(BackupHistory history) {
        BackupHistory.RestorableSpan span = history.spans().getLast();
        // Entries may be missing only after an old snapshot that reached the target when its
        // retention had already passed.
        require(history.gaps().stream().allMatch(gap -> gap.lastIndex() <= span.from().index()),
                () -> history.id() + " has " + history.gaps());
        restore(history, random.nextLong(span.from().revision(), span.to().revision() + 1));
        long timeMs = random.nextLong(span.from().timeMs(), span.to().timeMs() + 1);
        try {
            BackupMoment moment = archive.momentAt(history, timeMs).orElseThrow();
            require(moment.timeMs() <= timeMs && moment.index() <= span.to().index()
                    && moment.revision() == log.revisionAfter(moment.index()),
                    () -> "the time " + timeMs + " gives " + moment);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void restore(BackupHistory history, long revision) {
        BackupPiece snapshot = history.snapshots().reversed().stream()
                .filter(one -> one.revision() <= revision).findFirst().orElseThrow();
        try {
            ReadView view = BackupRestorer.view(archive, history, snapshot, revision);
            require(view.revision() == revision,
                    () -> "a restore to " + revision + " ends at " + view.revision());
            log.inspect("a restore of " + history.id(), view);
        } catch (IOException e) {
            world.invariants().violated("backup: " + e.getMessage(), e);
        }
    }

    private void require(boolean holds, Supplier<String> facts) {
        world.invariants().require(holds, "backup", facts);
    }
}
