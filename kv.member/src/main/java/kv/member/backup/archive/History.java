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
/// @param withdrawn the snapshots whose writer a majority has contradicted
public record History(String id, List<Piece> snapshots, List<Piece> logs, Set<Piece> withdrawn) {

    private static final DateTimeFormatter BEGIN =
            DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss-", Locale.ROOT).withZone(ZoneOffset.UTC);

    /// A range of restorable states, from a snapshot up to a later moment.
    ///
    /// @param from the moment of the snapshot
    /// @param to the end of the last piece
    public record Span(Moment from, Moment to) {
    }

    /// A range of log entries that is missing from the history.
    ///
    /// @param reachable the state just before the gap, if it can be restored
    public record Gap(long first, long last, Optional<Moment> reachable) {
    }

    /// Creates the id of a history that begins now.
    public static String newId(long timeMs, int random) {
        return BEGIN.format(Instant.ofEpochMilli(timeMs)) + HexFormat.of().toHexDigits(random);
    }

    static History of(String id, List<Piece> pieces, Set<Piece> withdrawn) {
        List<Piece> sorted = pieces.stream().sorted(Piece.ORDER).toList();
        return new History(id,
                sorted.stream().filter(piece -> piece.kind() == Piece.Kind.SNAPSHOT).toList(),
                sorted.stream().filter(piece -> piece.kind() != Piece.Kind.SNAPSHOT).toList(),
                sorted.stream().filter(withdrawn::contains).collect(Collectors.toSet()));
    }

    /// This history as a restore sees it, unless the operator allows withdrawn snapshots.
    public History withoutWithdrawn() {
        return of(id, pieces().filter(piece -> !withdrawn.contains(piece)).toList(), Set.of());
    }

    /// All pieces: the snapshots first, then the log pieces.
    public Stream<Piece> pieces() {
        return Stream.concat(snapshots.stream(), logs.stream());
    }

    /// The restorable spans, oldest first. There is more than one only after a gap.
    public List<Span> spans() {
        List<Span> spans = new ArrayList<>();
        for (Piece snapshot : snapshots) {
            if (spans.isEmpty() || spans.getLast().to().index() < snapshot.last()) {
                spans.add(new Span(snapshot.end(), reachableFrom(snapshot.end())));
            }
        }
        return spans;
    }

    /// This history without the pieces that end after an index.
    public History upTo(long index) {
        return of(id, pieces().filter(piece -> piece.last() <= index).toList(), withdrawn);
    }

    /// Whether the log pieces, judging by their names, cover all entries after `after` up to
    /// `last`.
    public boolean hasEntries(long after, long last) {
        return reachableFrom(new Moment(after, 0, 0)).index() >= last;
    }

    private Moment reachableFrom(Moment start) {
        Moment end = start;
        for (Piece log : logs) {
            if (log.first() - 1 <= end.index() && log.last() >= end.index()) {
                end = new Moment(log.last(), Math.max(log.revision(), end.revision()),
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
        List<Span> spans = spans();
        long covered = snapshots.getFirst().last();
        for (Piece log : logs) {
            if (log.first() - 1 > covered) {
                gaps.add(gap(spans, covered, log.first() - 1));
            }
            covered = Math.max(covered, log.last());
        }
        if (snapshots.getLast().last() > covered) { // a snapshot is stored after the log up to it
            gaps.add(gap(spans, covered, snapshots.getLast().last()));
        }
        return gaps;
    }

    private static Gap gap(List<Span> spans, long after, long last) {
        return new Gap(after + 1, last,
                spans.stream().map(Span::to).filter(end -> end.index() == after).findFirst());
    }

    /// The newest snapshot that is not after a time.
    public Optional<Piece> snapshotAtTime(long timeMs) {
        return snapshots.reversed().stream().filter(snapshot -> snapshot.timeMs() <= timeMs)
                .findFirst();
    }
}
