package kv.daemon.backup;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import kv.member.backup.archive.BackupArchive;
import kv.member.backup.archive.BackupHistory;
import kv.member.backup.archive.BackupMoment;
import kv.member.backup.archive.BackupPiece;
import kv.member.backup.archive.DamagedPiece;
import kv.member.backup.archive.HistoryAncestry;
import kv.member.backup.archive.HistoryLineage;
import kv.member.backup.archive.HistorySuccession;

/// The moment of the backup that the operator wants to restore. It is located by the names of the
/// backup's pieces, so a restore that cannot reach it fails before it copies anything.
///
/// @param value an index, a revision, or a time in milliseconds
record RestoreGoal(Coordinate coordinate, long value) {

    /// The goal of restoring the newest moment of the backup.
    static final RestoreGoal END = new RestoreGoal(Coordinate.TIME, Long.MAX_VALUE);

    /// The ways to specify a moment: by log index, by revision or by time.
    enum Coordinate {
        INDEX, REVISION, TIME;

        long valueIn(BackupMoment moment) {
            return switch (this) {
                case INDEX -> moment.index();
                case REVISION -> moment.revision();
                case TIME -> moment.timeMs();
            };
        }
    }

    /// Finds the moment in one of the histories.
    ///
    /// @param err receives warnings
    /// @throws SnapshotFailure if no history has the moment, or if several could be meant
    RestorePoint find(BackupArchive archive, List<BackupHistory> histories, PrintStream err)
            throws IOException {
        var succession = HistorySuccession.read(archive, histories);
        BackupHistory history = coordinate == Coordinate.TIME ? historyAtTime(succession)
                : requireSingle(histories.stream().filter(one -> !one.snapshots().isEmpty()
                        && coordinate.valueIn(firstMoment(one)) <= value
                        && value <= coordinate.valueIn(lastMoment(one))).toList());
        if (history.snapshots().isEmpty()) {
            throw missingSnapshotFailure(history, succession.oldestFirst());
        }
        requireNoGap(archive, history);
        if (coordinate == Coordinate.TIME) {
            requireNoUnrelatedHistory(new HistoryAncestry(archive, histories), succession, history);
            requireReached(archive, history);
        }
        if (equals(END)) {
            warnOfHigherRevisions(history, histories, err);
        }
        return switch (coordinate) {
            case INDEX -> new RestorePoint(history, value, Long.MAX_VALUE);
            case REVISION -> new RestorePoint(history, Long.MAX_VALUE, value);
            case TIME ->
                    new RestorePoint(history, indexAtTime(archive, history, err), Long.MAX_VALUE);
        };
    }

    /// Makes the operator choose if the chosen history's lineage began without a parent while
    /// earlier histories exist, because a cluster that starts empty after a disaster also writes
    /// the newest history. The same applies if the lineage's first history has expired or cannot be
    /// read.
    private void requireNoUnrelatedHistory(HistoryAncestry ancestry, HistorySuccession succession,
            BackupHistory chosen) throws IOException {
        List<BackupHistory> line = new ArrayList<>(List.of(chosen));
        HistoryLineage lineage = ancestry.lineageOf(chosen);
        while (lineage.kind() != HistoryLineage.Kind.RESTORED
                && ancestry.parent(lineage).filter(parent -> !line.contains(parent)).isPresent()) {
            line.add(ancestry.parent(lineage).orElseThrow());
            lineage = ancestry.lineageOf(line.getLast());
        }
        boolean unreadableRoot = line.size() > 1 && ancestry.writer(line.getLast()).isEmpty();
        if (lineage.kind() == HistoryLineage.Kind.RESTORED
                || lineage.kind() == HistoryLineage.Kind.UNKNOWN && !unreadableRoot) {
            return;
        }
        List<String> candidates = new ArrayList<>();
        for (BackupHistory one : ancestry.histories()) {
            if (one == chosen || !line.contains(one) && !succession.supersedes(one, chosen)
                    && ancestry.hadSnapshot(one)
                    && firstMoment(one).timeMs() <= firstMoment(chosen).timeMs()) {
                candidates.add("\n  " + one.id() + ", " + ancestry.lineageOf(one) + ", ends at "
                        + lastMoment(one));
            }
        }
        if (candidates.size() > 1) {
            throw SnapshotFailure.because("the newest history does not continue the earlier ones:"
                    + String.join("", candidates) + "\nNext: choose with --history.");
        }
    }

    /// Refuses a time after the end of a history, because the cluster may have taken writes that
    /// the backup lacks. That is not so if the same cluster began its next history without a write.
    private void requireReached(BackupArchive archive, BackupHistory chosen) throws IOException {
        BackupMoment end = lastMoment(chosen);
        if (value <= end.timeMs() || equals(END)) {
            return;
        }
        // Lists all histories, because --history must not hide the gap.
        var ancestry = new HistoryAncestry(archive, archive.histories());
        boolean idle = false;
        for (BackupHistory next : ancestry.histories()) {
            BackupMoment first = firstMoment(next);
            if (value < first.timeMs() && ancestry.mayFollow(next, chosen)) {
                requireNoWriteBefore(next, chosen);
                idle |= first.revision() == end.revision();
            }
        }
        if (!idle) {
            throw SnapshotFailure.because("the backup ends at " + end + ", so it cannot show what"
                    + " was written up to " + this + ". Next: to restore all that it has, leave out"
                    + " --to-time, or give " + RestorePoint.flags(chosen, end.index()) + ".");
        }
    }

    private static void requireNoWriteBefore(BackupHistory next, BackupHistory chosen) {
        BackupMoment end = lastMoment(chosen);
        BackupMoment first = firstMoment(next);
        if (first.revision() > end.revision()) {
            throw SnapshotFailure.because("the backup has a gap between " + end + " and "
                    + first + ". Next: choose " + RestorePoint.flags(chosen, end.index())
                    + (next.snapshots().isEmpty() ? ", or a later moment from kvd backup list."
                            : ", or " + RestorePoint.flags(next, first.index()) + "."));
        }
    }

    /// Warns of other histories that end at a higher revision than the chosen one. Without a
    /// recorded succession, histories are ordered by the leaders' clocks, which may be wrong.
    private static void warnOfHigherRevisions(
            BackupHistory chosen, List<BackupHistory> histories, PrintStream err) {
        long revision = lastMoment(chosen).revision();
        histories.stream()
                .filter(one -> !one.snapshots().isEmpty() && lastMoment(one).revision() > revision)
                .forEach(one -> err.println("warning: history " + one.id() + " ends at "
                        + lastMoment(one)
                        + ", which is earlier but has a higher revision; if a clock"
                        + " was wrong, choose it with --history"));
    }

    private long indexAtTime(BackupArchive archive, BackupHistory history, PrintStream err)
            throws IOException {
        try {
            BackupMoment found =
                    equals(END) ? lastMoment(history) : momentAtTime(archive, history, err);
            requireOneLog(archive, history, found);
            return found.index();
        } catch (DamagedPiece damaged) {
            throw RestorePoint.unreachableFailure(damaged.getMessage(), history,
                    archive.intactMomentBefore(history, value).orElse(firstMoment(history)));
        }
    }

    private BackupMoment momentAtTime(BackupArchive archive, BackupHistory history, PrintStream err)
            throws IOException {
        BackupMoment found = archive.momentAt(history, value).orElseThrow();
        Optional<BackupMoment> next = archive.uncertainMomentAfter(history, found, value);
        if (next.isPresent()) {
            throw SnapshotFailure.because("the times of the writes between " + found + " and "
                    + next.get() + " are not known. Next: choose one of these with --to-index, or"
                    + " a revision between them with --to-revision.");
        }
        err.println("the newest moment up to that time is " + found);
        return found;
    }

    private static void requireOneLog(BackupArchive archive, BackupHistory history,
            BackupMoment found) throws IOException {
        try {
            archive.requireSameLog(history, found.index());
        } catch (DamagedPiece damaged) {
            throw SnapshotFailure.because(damaged.getMessage() + ". Next: the data of the copy"
                    + " that came furthest is restored with "
                    + RestorePoint.flags(history, found.index()) + ".");
        }
    }

    /// Chooses the history that began last before the goal's time; fails if another history was
    /// still being written when it began. A superseded history is a candidate only for the times
    /// that it covers, because its clock may have been the correct one.
    private BackupHistory historyAtTime(HistorySuccession succession) {
        List<BackupHistory> all = succession.histories().stream()
                .filter(one -> firstMoment(one).timeMs() <= value && !isAbandoned(one, succession))
                .toList();
        List<BackupHistory> begun = all.stream().filter(one -> value <= lastMoment(one).timeMs()
                || all.stream().noneMatch(later -> succession.supersedes(later, one))).toList();
        BackupHistory newest = begun.stream()
                .max(Comparator.comparingLong(one -> firstMoment(one).timeMs()))
                .orElseThrow(this::notFoundFailure);
        long beginMs = firstMoment(newest).timeMs();
        return requireSingle(begun.stream().filter(one -> one == newest
                || !one.snapshots().isEmpty() && lastMoment(one).timeMs() > beginMs).toList());
    }

    private BackupHistory requireSingle(List<BackupHistory> candidates) {
        if (candidates.isEmpty()) {
            throw notFoundFailure();
        }
        if (candidates.size() > 1) {
            throw SnapshotFailure.because("several histories have " + this + ": "
                    + candidates.stream().map(BackupHistory::id).collect(Collectors.joining(", "))
                    + ". Next: compare them with kvd backup list, and choose with --history.");
        }
        return candidates.getFirst();
    }

    private SnapshotFailure notFoundFailure() {
        return SnapshotFailure.because("the backup does not have " + this
                + ". Next: see kvd backup list for what it has.");
    }

    private static SnapshotFailure missingSnapshotFailure(BackupHistory history,
            List<BackupHistory> histories) {
        String damage = "the snapshot of history " + history.id() + " is missing or not complete";
        return histories.stream().takeWhile(one -> one != history)
                .filter(one -> !one.snapshots().isEmpty()).reduce((_, later) -> later)
                .map(one ->
                        RestorePoint.unreachableFailure(damage, one, one.spans().getLast().to()))
                .orElseGet(() -> SnapshotFailure.because(damage + ". Next: see kvd backup list"
                        + (histories.size() > 1 ? ", and choose with --history." : ".")));
    }

    private void requireNoGap(BackupArchive archive, BackupHistory history) throws IOException {
        BackupMoment reached = history.spans().reversed().stream()
                .filter(span -> coordinate.valueIn(span.from()) <= value).findFirst()
                .orElseThrow().to();
        Optional<BackupHistory.Gap> gap = history.gaps().stream()
                .filter(one -> one.lastIndex() > reached.index()).findFirst();
        if (coordinate.valueIn(reached) < value && gap.isPresent()) {
            // A full piece can have entries after its last moment, which may be beyond the goal.
            BackupMoment before = coordinate == Coordinate.INDEX || equals(END) ? reached
                    : archive.intactMomentBefore(history.upTo(reached.index()), reached.timeMs())
                            .orElse(reached);
            throw RestorePoint.unreachableFailure("the entries " + gap.get().firstIndex() + " to "
                    + gap.get().lastIndex() + " of history " + history.id() + " are missing",
                    history, before);
        }
    }

    /// Whether a history has no snapshot, and an earlier one was continued after its end.
    static boolean isAbandoned(BackupHistory history, HistorySuccession succession) {
        return history.snapshots().isEmpty() && succession.histories().stream().anyMatch(one ->
                !one.snapshots().isEmpty()
                        && firstMoment(one).timeMs() <= firstMoment(history).timeMs()
                        && lastMoment(one).timeMs() > lastMoment(history).timeMs()
                        && !succession.supersedes(history, one));
    }

    /// The moment of the oldest snapshot, or of the oldest piece if there is no snapshot.
    private static BackupMoment firstMoment(BackupHistory history) {
        return history.pieces().findFirst().orElseThrow().endMoment();
    }

    /// The end of the newest piece, whether or not it can be reached.
    static BackupMoment lastMoment(BackupHistory history) {
        return history.pieces().map(BackupPiece::endMoment)
                .max(Comparator.comparingLong(BackupMoment::index)
                        .thenComparingLong(BackupMoment::timeMs))
                .orElseThrow();
    }

    @Override
    public String toString() {
        return switch (coordinate) {
            case INDEX -> "index " + value;
            case REVISION -> "revision " + value;
            case TIME -> equals(END) ? "an end" : "the time " + Instant.ofEpochMilli(value);
        };
    }
}
