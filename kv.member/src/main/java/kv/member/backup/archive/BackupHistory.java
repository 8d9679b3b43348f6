package kv.member.backup.archive;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One unbroken sequence of committed entries in the backup, with its snapshots, as described by
/// the names of its pieces.
///
/// Pieces of the log may overlap. A writer never leaves entries out: if it cannot continue a
/// history, it begins another. So a gap means that objects were lost.
///
/// @param id unique, and ordered by the time at which the history began
/// @param snapshots oldest first; none until the first one is complete
/// @param logs ordered by their first entries
/// @param withdrawnSnapshots the snapshots whose writer a majority has contradicted
public record BackupHistory(String id, List<BackupPiece> snapshots, List<BackupPiece> logs,
        Set<BackupPiece> withdrawnSnapshots) {

    private static final DateTimeFormatter ID_TIME_FORMAT =
            DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss-", Locale.ROOT).withZone(ZoneOffset.UTC);

    /// A range of restorable states, from a snapshot up to a later moment.
    ///
    /// @param from the moment of the snapshot
    /// @param to the end of the last piece
    public record RestorableSpan(BackupMoment from, BackupMoment to) {
    }

    /// A range of log entries that is missing from the history.
    ///
    /// @param lastRestorable the state just before the gap, if it can be restored
    public record Gap(long firstIndex, long lastIndex, Optional<BackupMoment> lastRestorable) {
    }

    /// Creates the id of a history that begins now.
    public static String newId(long timeMs, int random) {
        return ID_TIME_FORMAT.format(Instant.ofEpochMilli(timeMs))
                + HexFormat.of().toHexDigits(random);
    }

    static BackupHistory of(String id, List<BackupPiece> pieces, Set<BackupPiece> withdrawn) {
        List<BackupPiece> sorted = pieces.stream().sorted(BackupPiece.ORDER).toList();
        return new BackupHistory(id,
                sorted.stream().filter(piece -> piece.kind() == BackupPiece.Kind.SNAPSHOT).toList(),
                sorted.stream().filter(piece -> piece.kind() != BackupPiece.Kind.SNAPSHOT).toList(),
                sorted.stream().filter(withdrawn::contains).collect(Collectors.toSet()));
    }

    /// This history as a restore sees it, unless the operator allows withdrawn snapshots.
    public BackupHistory withoutWithdrawn() {
        return of(id, pieces().filter(piece -> !withdrawnSnapshots.contains(piece)).toList(),
                Set.of());
    }

    /// All pieces: the snapshots first, then the log pieces.
    public Stream<BackupPiece> pieces() {
        return Stream.concat(snapshots.stream(), logs.stream());
    }

    /// The restorable spans, oldest first. There is more than one only after a gap.
    public List<RestorableSpan> spans() {
        List<RestorableSpan> spans = new ArrayList<>();
        for (BackupPiece snapshot : snapshots) {
            if (spans.isEmpty() || spans.getLast().to().index() < snapshot.lastIndex()) {
                spans.add(new RestorableSpan(snapshot.endMoment(),
                        reachableFrom(snapshot.endMoment())));
            }
        }
        return spans;
    }

    /// This history without the pieces that end after an index.
    public BackupHistory upTo(long index) {
        return of(id, pieces().filter(piece -> piece.lastIndex() <= index).toList(),
                withdrawnSnapshots);
    }

    /// Whether the log pieces, judging by their names, cover all entries after `after` up to
    /// `last`.
    public boolean hasEntries(long after, long last) {
        return reachableFrom(new BackupMoment(after, 0, 0)).index() >= last;
    }

    private BackupMoment reachableFrom(BackupMoment start) {
        BackupMoment end = start;
        for (BackupPiece log : logs) {
            if (log.firstIndex() - 1 <= end.index() && log.lastIndex() >= end.index()) {
                end = new BackupMoment(log.lastIndex(), Math.max(log.revision(), end.revision()),
                        Math.max(log.timeMs(), end.timeMs()));
            }
        }
        return end;
    }

    /// The entries that are missing after the oldest snapshot.
    public List<Gap> gaps() {
        List<Gap> gaps = new ArrayList<>();
        if (snapshots.isEmpty()) {
            return gaps;
        }
        List<RestorableSpan> spans = spans();
        long covered = snapshots.getFirst().lastIndex();
        for (BackupPiece log : logs) {
            if (log.firstIndex() - 1 > covered) {
                gaps.add(gap(spans, covered, log.firstIndex() - 1));
            }
            covered = Math.max(covered, log.lastIndex());
        }
        // A snapshot is stored after the log up to it.
        if (snapshots.getLast().lastIndex() > covered) {
            gaps.add(gap(spans, covered, snapshots.getLast().lastIndex()));
        }
        return gaps;
    }

    private static Gap gap(List<RestorableSpan> spans, long after, long last) {
        return new Gap(after + 1, last, spans.stream().map(RestorableSpan::to)
                .filter(end -> end.index() == after).findFirst());
    }

    /// The newest snapshot that is not after a time.
    public Optional<BackupPiece> snapshotAtTime(long timeMs) {
        return snapshots.reversed().stream().filter(snapshot -> snapshot.timeMs() <= timeMs)
                .findFirst();
    }
}
