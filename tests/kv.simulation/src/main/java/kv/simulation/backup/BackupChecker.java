package kv.simulation.backup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import kv.member.backup.archive.Archive;
import kv.member.backup.archive.History;
import kv.member.backup.archive.Moment;
import kv.member.backup.archive.Piece;
import kv.simulation.checker.CommittedLog;
import kv.simulation.world.World;
import kv.store.mvcc.ReadView;

/// Restores the backup to random revisions and times while the cluster runs, and compares the
/// results with the model. Confined to the simulation's thread.
public final class BackupChecker {

    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(8);

    private final World world;
    private final CommittedLog log;
    private final Archive archive;
    private final SplittableRandom random;

    /// Creates the checker and schedules its periodic checks.
    public BackupChecker(World world, CommittedLog log, MapTarget stored) {
        this.world = world;
        this.log = log;
        this.archive = new Archive(stored);
        this.random = world.random().split();
        later();
    }

    private void later() {
        world.timeline().after(PAUSE_NS, () -> {
            List<History> all = restorable();
            if (!all.isEmpty()) {
                check(all.get(random.nextInt(all.size())));
            }
            later();
        });
    }

    /// Checks all backup histories, and that one of them ends at the given revision.
    public void checkAll(long revision) {
        List<History> all = restorable();
        require(all.stream().anyMatch(one -> one.spans().getLast().to().revision() == revision),
                () -> "no history reaches revision " + revision);
        for (History history : all) {
            check(history);
            History.Span span = history.spans().getLast();
            restore(history, span.to().revision());
        }
    }

    private List<History> restorable() {
        try {
            return archive.histories().stream()
                    .filter(history -> !history.snapshots().isEmpty()).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void check(History history) {
        History.Span span = history.spans().getLast();
        // Entries may be missing only after an old snapshot that reached the target when its
        // retention had already passed.
        require(history.gaps().stream().allMatch(gap -> gap.last() <= span.from().index()),
                () -> history.id() + " has " + history.gaps());
        restore(history, random.nextLong(span.from().revision(), span.to().revision() + 1));
        long timeMs = random.nextLong(span.from().timeMs(), span.to().timeMs() + 1);
        try {
            Moment moment = archive.momentAt(history, timeMs).orElseThrow();
            require(moment.timeMs() <= timeMs && moment.index() <= span.to().index()
                    && moment.revision() == log.revisionAfter(moment.index()),
                    () -> "the time " + timeMs + " gives " + moment);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void restore(History history, long revision) {
        Piece snapshot = history.snapshots().reversed().stream()
                .filter(one -> one.revision() <= revision).findFirst().orElseThrow();
        try {
            ReadView view = Restored.view(archive, history, snapshot, revision);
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
