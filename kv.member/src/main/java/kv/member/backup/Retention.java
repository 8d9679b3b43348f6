package kv.member.backup;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import kv.member.backup.archive.Archive;
import kv.member.backup.archive.History;
import kv.member.backup.archive.Origin;
import kv.member.backup.archive.Piece;
import kv.member.log.Log;

/// Deletes the pieces that no moment within the retention needs. Blocks.
///
/// Snapshots go first, oldest first. So whenever it is interrupted, every snapshot that is left
/// still has all entries after it.
///
/// @param writer this member
/// @param nowMs the time by its clock
record Retention(Archive archive, Origin writer, long nowMs) {

    private static final Log LOG = Log.of(Retention.class);

    /// A running backup adds to the catalog every hour. Of a longer pause only this much counts as
    /// age, so neither a clock that jumps nor a cluster that was down for weeks deletes the past.
    private static final long MAX_PAUSE_MS = 2 * Piece.HOUR_MS;

    /// @param own the history that this member writes
    void apply(List<History> catalog, History own) throws IOException {
        if (own.snapshots().isEmpty()) {
            return;
        }
        long cutoffMs = cutoffMs(catalog, writer.retentionMs());
        Optional<Piece> base = own.snapshotAtTime(cutoffMs);
        if (base.isPresent()) {
            trim(own, base.get(), cutoffMs);
        }
        for (History other : catalog) {
            if (!other.id().equals(own.id()) && endMs(other) < cutoffMs
                    && expired(other, catalog)) {
                delete(other.snapshots(), _ -> true);
                deleteLogs(other, Long.MAX_VALUE, _ -> true);
                LOG.info("deleted an expired history of the backup", "history", other.id());
            }
        }
    }

    /// The time of the oldest moment that must be kept.
    private long cutoffMs(List<History> catalog, long retentionMs) {
        List<Long> times = catalog.stream().flatMap(History::pieces).map(Piece::timeMs)
                .filter(time -> time <= nowMs).sorted(Comparator.reverseOrder()).toList();
        long laterMs = nowMs;
        long leftMs = retentionMs;
        for (long timeMs : times) {
            long countedMs = Math.min(laterMs - timeMs, MAX_PAUSE_MS);
            if (countedMs >= leftMs) {
                return timeMs + countedMs - leftMs;
            }
            leftMs -= countedMs;
            laterMs = timeMs;
        }
        return Long.MIN_VALUE;
    }

    /// Keeps the snapshot on which the oldest kept moment builds, and all after it. The newest hour
    /// stays in the catalog, because its folder may still get pieces.
    private void trim(History own, Piece base, long cutoffMs) throws IOException {
        long newestHour = own.logs().stream().mapToLong(Piece::hour).max().orElseThrow();
        delete(own.snapshots(), snapshot -> snapshot.last() < base.last());
        deleteLogs(own, base.last(), log -> log.hour() < newestHour
                ? log.last() < base.last() || log.last() == base.last() && log.timeMs() < cutoffMs
                : log.last() < base.last() && log.kind() == Piece.Kind.LOG);
    }

    /// No piece of a history is later than this.
    private static long endMs(History history) {
        return (history.pieces().mapToLong(Piece::hour).max().orElseThrow() + 1) * Piece.HOUR_MS;
    }

    /// A history is kept if it is of another cluster, was written with a longer retention, or
    /// cannot be read, as with another key.
    private boolean expired(History other, List<History> catalog) {
        try {
            Origin origin = archive.header(other.pieces().toList().getLast()).origin();
            return origin.clusterId() == writer.clusterId()
                    && endMs(other) < cutoffMs(catalog, origin.retentionMs());
        } catch (IOException unreadable) {
            return false;
        }
    }

    /// The first piece of an hour goes last, because the others are found by it.
    ///
    /// @param lastIndex hours that begin after this entry are not listed
    private void deleteLogs(History history, long lastIndex, Predicate<Piece> unneeded)
            throws IOException {
        for (List<Piece> firsts : history.logs().stream().collect(
                Collectors.groupingBy(Piece::hour, TreeMap::new, Collectors.toList())).values()) {
            if (firsts.stream().anyMatch(first -> first.last() <= lastIndex)
                    && delete(archive.restOfHour(firsts.getFirst()), unneeded)) {
                delete(firsts, unneeded);
            }
        }
    }

    /// @return whether none is left
    private boolean delete(List<Piece> pieces, Predicate<Piece> unneeded) throws IOException {
        List<Piece> deleted = pieces.stream().filter(unneeded).toList();
        for (Piece piece : deleted) {
            archive.delete(piece);
        }
        return deleted.size() == pieces.size();
    }
}
