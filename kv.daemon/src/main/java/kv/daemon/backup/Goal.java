package kv.daemon.backup;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import kv.member.backup.archive.Ancestry;
import kv.member.backup.archive.Archive;
import kv.member.backup.archive.DamagedPiece;
import kv.member.backup.archive.History;
import kv.member.backup.archive.HistorySuccession;
import kv.member.backup.archive.Lineage;
import kv.member.backup.archive.Moment;
import kv.member.backup.archive.Piece;

/// The moment of the backup that the operator wants to restore. It is located by the names of the
/// backup's pieces, so a restore that cannot reach it fails before it copies anything.
///
/// @param value an index, a revision, or a time in milliseconds
record Goal(Scale scale, long value) {

    /// The goal of restoring the newest moment of the backup.
    static final Goal END = new Goal(Scale.TIME, Long.MAX_VALUE);

    /// The ways to specify a moment: by log index, by revision or by time.
    enum Scale {
        INDEX, REVISION, TIME;

        long of(Moment moment) {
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
    RestorePoint find(Archive archive, List<History> histories, PrintStream err)
            throws IOException {
        var succession = HistorySuccession.read(archive, histories);
        History history = scale == Scale.TIME ? newestBegun(succession) : only(histories.stream()
                .filter(one -> !one.snapshots().isEmpty() && scale.of(first(one)) <= value
                        && value <= scale.of(last(one))).toList());
        if (history.snapshots().isEmpty()) {
            throw withoutSnapshot(history, succession.oldestFirst());
        }
        requireNoGap(archive, history);
        if (scale == Scale.TIME) {
            requireNoRival(new Ancestry(archive, histories), succession, history);
            requireNotInGap(new Ancestry(archive, histories), history);
        }
        if (equals(END)) {
            warnOfHigherRevisions(history, histories, err);
        }
        return switch (scale) {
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
    private void requireNoRival(Ancestry ancestry, HistorySuccession succession, History chosen)
            throws IOException {
        List<History> line = new ArrayList<>(List.of(chosen));
        Lineage lineage = ancestry.of(chosen);
        while (lineage.kind() != Lineage.Kind.RESTORED
                && ancestry.parent(lineage).filter(parent -> !line.contains(parent)).isPresent()) {
            line.add(ancestry.parent(lineage).orElseThrow());
            lineage = ancestry.of(line.getLast());
        }
        boolean unreadableRoot = line.size() > 1 && ancestry.writer(line.getLast()).isEmpty();
        if (lineage.kind() == Lineage.Kind.RESTORED
                || lineage.kind() == Lineage.Kind.UNKNOWN && !unreadableRoot) {
            return;
        }
        List<String> candidates = new ArrayList<>();
        for (History one : ancestry.histories()) {
            if (one == chosen || !line.contains(one) && !succession.supersedes(one, chosen)
                    && ancestry.hadSnapshot(one)
                    && first(one).timeMs() <= first(chosen).timeMs()) {
                candidates.add("\n  " + one.id() + ", " + ancestry.of(one) + ", ends at "
                        + last(one));
            }
        }
        if (candidates.size() > 1) {
            throw SnapshotFailure.because("the newest history does not continue the earlier ones:"
                    + String.join("", candidates) + "\nNext: choose with --history.");
        }
    }

    /// Refuses a time between the end of a history and the first snapshot after a gap, because the
    /// backup has no times for the writes in that gap.
    private void requireNotInGap(Ancestry ancestry, History chosen) throws IOException {
        Moment end = last(chosen);
        for (History next : ancestry.histories()) {
            if (end.timeMs() < value && value < first(next).timeMs() && !next.snapshots().isEmpty()
                    && first(next).revision() > end.revision()
                    && ancestry.of(next).continues(chosen)) {
                throw SnapshotFailure.because("the backup has a gap between " + end + " and "
                        + first(next) + ". Next: choose " + RestorePoint.flags(chosen, end.index())
                        + ", or " + RestorePoint.flags(next, first(next).index()) + ".");
            }
        }
    }

    /// Warns of other histories that end at a higher revision than the chosen one. Without a
    /// recorded succession, histories are ordered by the leaders' clocks, which may be wrong.
    private static void warnOfHigherRevisions(
            History chosen, List<History> histories, PrintStream err) {
        long revision = last(chosen).revision();
        histories.stream()
                .filter(one -> !one.snapshots().isEmpty() && last(one).revision() > revision)
                .forEach(one -> err.println("warning: history " + one.id() + " ends at "
                        + last(one) + ", which is earlier but has a higher revision; if a clock"
                        + " was wrong, choose it with --history"));
    }

    private long indexAtTime(Archive archive, History history, PrintStream err) throws IOException {
        Moment last = last(history);
        if (!equals(END) && value > last.timeMs()) {
            err.println("warning: the backup has nothing between " + last + " and " + this);
        }
        try {
            Moment found = equals(END) ? last : timedMoment(archive, history, err);
            requireOneLog(archive, history, found);
            return found.index();
        } catch (DamagedPiece damaged) {
            throw RestorePoint.unreachable(damaged.getMessage(), history,
                    archive.intactMomentBefore(history, value).orElse(first(history)));
        }
    }

    private Moment timedMoment(Archive archive, History history, PrintStream err)
            throws IOException {
        Moment found = archive.momentAt(history, value).orElseThrow();
        Optional<Moment> next = archive.untimedAfter(history, found, value);
        if (next.isPresent()) {
            throw SnapshotFailure.because("the times of the writes between " + found + " and "
                    + next.get() + " are not known. Next: choose one of these with --to-index, or"
                    + " a revision between them with --to-revision.");
        }
        err.println("the newest moment up to that time is " + found);
        return found;
    }

    private static void requireOneLog(Archive archive, History history, Moment found)
            throws IOException {
        try {
            archive.requireOneLog(history, found.index());
        } catch (DamagedPiece damaged) {
            throw SnapshotFailure.because(damaged.getMessage() + ". Next: the data of the copy"
                    + " that came furthest is restored with "
                    + RestorePoint.flags(history, found.index()) + ".");
        }
    }

    /// Chooses the history that began last before the goal's time; fails if another history was
    /// still being written when it began. A superseded history is a candidate only for the times
    /// that it covers, because its clock may have been the correct one.
    private History newestBegun(HistorySuccession succession) {
        List<History> all = succession.histories().stream()
                .filter(one -> first(one).timeMs() <= value && !abandoned(one, succession))
                .toList();
        List<History> begun = all.stream().filter(one -> value <= last(one).timeMs()
                || all.stream().noneMatch(later -> succession.supersedes(later, one))).toList();
        History newest = begun.stream().max(Comparator.comparingLong(one -> first(one).timeMs()))
                .orElseThrow(this::absent);
        long beginMs = first(newest).timeMs();
        return only(begun.stream().filter(one -> one == newest
                || !one.snapshots().isEmpty() && last(one).timeMs() > beginMs).toList());
    }

    private History only(List<History> candidates) {
        if (candidates.isEmpty()) {
            throw absent();
        }
        if (candidates.size() > 1) {
            throw SnapshotFailure.because("several histories have " + this + ": "
                    + candidates.stream().map(History::id).collect(Collectors.joining(", "))
                    + ". Next: compare them with kvd backup list, and choose with --history.");
        }
        return candidates.getFirst();
    }

    private SnapshotFailure absent() {
        return SnapshotFailure.because("the backup does not have " + this
                + ". Next: see kvd backup list for what it has.");
    }

    private static SnapshotFailure withoutSnapshot(History history, List<History> histories) {
        String damage = "the snapshot of history " + history.id() + " is missing or not complete";
        return histories.stream().takeWhile(one -> one != history)
                .filter(one -> !one.snapshots().isEmpty()).reduce((_, later) -> later)
                .map(one -> RestorePoint.unreachable(damage, one, one.spans().getLast().to()))
                .orElseGet(() -> SnapshotFailure.because(damage + ". Next: see kvd backup list"
                        + (histories.size() > 1 ? ", and choose with --history." : ".")));
    }

    private void requireNoGap(Archive archive, History history) throws IOException {
        Moment reached = history.spans().reversed().stream()
                .filter(span -> scale.of(span.from()) <= value).findFirst().orElseThrow().to();
        Optional<History.Gap> gap =
                history.gaps().stream().filter(one -> one.last() > reached.index()).findFirst();
        if (scale.of(reached) < value && gap.isPresent()) {
            // A full piece can have entries after its last moment, which may be beyond the goal.
            Moment before = scale == Scale.INDEX || equals(END) ? reached
                    : archive.intactMomentBefore(history.upTo(reached.index()), reached.timeMs())
                            .orElse(reached);
            throw RestorePoint.unreachable("the entries " + gap.get().first() + " to "
                    + gap.get().last() + " of history " + history.id() + " are missing", history,
                    before);
        }
    }

    /// Whether a history has no snapshot, and an earlier one was continued after its end.
    static boolean abandoned(History history, HistorySuccession succession) {
        return history.snapshots().isEmpty() && succession.histories().stream().anyMatch(one ->
                !one.snapshots().isEmpty() && first(one).timeMs() <= first(history).timeMs()
                        && last(one).timeMs() > last(history).timeMs()
                        && !succession.supersedes(history, one));
    }

    /// The moment of the oldest snapshot, or of the oldest piece if there is no snapshot.
    private static Moment first(History history) {
        return history.pieces().findFirst().orElseThrow().end();
    }

    /// The end of the newest piece, whether or not it can be reached.
    static Moment last(History history) {
        return history.pieces().map(Piece::end).max(Comparator.comparingLong(Moment::index)
                .thenComparingLong(Moment::timeMs)).orElseThrow();
    }

    @Override
    public String toString() {
        return switch (scale) {
            case INDEX -> "index " + value;
            case REVISION -> "revision " + value;
            case TIME -> equals(END) ? "an end" : "the time " + Instant.ofEpochMilli(value);
        };
    }
}
