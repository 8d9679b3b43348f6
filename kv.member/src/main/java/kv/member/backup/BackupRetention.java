package kv.member.backup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kv.member.backup.archive.BackupArchive;
import kv.member.backup.archive.BackupHistory;
import kv.member.backup.archive.BackupPiece;
import kv.member.backup.archive.DamagedPiece;
import kv.member.backup.archive.HistoryAncestry;
import kv.member.backup.archive.HistoryLineage;
import kv.member.backup.archive.PieceOrigin;
import kv.member.backup.archive.PieceRemover;
import kv.member.log.Log;

/// Deletes the backup pieces that no moment within the retention period needs, in the current
/// history and its ancestors. Just before, it reads back the snapshot that replaces them. A
/// withdrawn snapshot replaces nothing. Blocks.
///
/// @param writer this member, with the lineage of its history
/// @param nowMs the current time by the writer's clock
/// @param intactBySnapshot for each snapshot that was read back, whether it was intact. From
///     earlier rounds, only the damaged ones are remembered
record BackupRetention(BackupArchive archive, PieceOrigin writer, long nowMs,
        Map<BackupPiece, Boolean> intactBySnapshot) {

    private static final Log LOG = Log.of(BackupRetention.class);
    /// The most that a pause between two pieces of the catalog counts towards their age. A running
    /// backup adds a piece every hour. So neither a clock jump nor weeks of downtime expire the old
    /// pieces.
    private static final long MAX_PAUSE_MS = 2 * BackupPiece.HOUR_MS;

    /// A history from which the current history descends.
    private record Ancestor(BackupHistory history, long retentionMs) {
    }

    /// @param own the history that this member writes
    void apply(List<BackupHistory> catalog, BackupHistory own) throws IOException {
        intactBySnapshot.values().removeIf(intact -> intact);
        List<BackupPiece> usable = own.withoutWithdrawn().snapshots();
        if (usable.isEmpty()) {
            return;
        }
        List<Ancestor> ancestors = ancestors(new HistoryAncestry(archive, catalog), own);
        List<BackupHistory> line =
                Stream.concat(Stream.of(own), ancestors.stream().map(Ancestor::history)).toList();
        trim(own, cutoffMs(line, writer.retentionMs()));
        // Delete the oldest ancestor first, because it is only found through the newer ones.
        for (Ancestor ancestor : ancestors.reversed()) {
            long retentionMs = Math.max(writer.retentionMs(), ancestor.retentionMs());
            if (endMs(ancestor.history()) >= cutoffMs(line, retentionMs)
                    || !isIntact(usable.getLast())) {
                return;
            }
            new PieceRemover(archive, archive::delete).removeHistory(ancestor.history());
            LOG.info("deleted an expired history of the backup",
                    "history", ancestor.history().id());
        }
    }

    /// Finds the ancestors of a history, newest first. Stops before a history that cannot be read,
    /// or that was still written after its child began: its cluster ran beside this one.
    private List<Ancestor> ancestors(HistoryAncestry ancestry, BackupHistory own)
            throws IOException {
        List<Ancestor> found = new ArrayList<>();
        Set<String> seen = new HashSet<>(Set.of(own.id()));
        HistoryLineage lineage = writer.notes().lineage();
        while (seen.add(lineage.parentId())) {
            long beginMs = lineage.beginMs();
            Optional<BackupHistory> parent = ancestry.parent(lineage)
                    .filter(history -> endMs(history) <= beginMs + MAX_PAUSE_MS);
            Optional<PieceOrigin> origin =
                    parent.isPresent() ? ancestry.writer(parent.get()) : Optional.empty();
            if (origin.isPresent()) {
                found.add(new Ancestor(parent.get(), origin.get().retentionMs()));
                lineage = origin.get().notes().lineage();
            }
        }
        return found;
    }

    /// The time of the oldest moment that must be kept.
    private long cutoffMs(List<BackupHistory> line, long retentionMs) {
        List<Long> times = line.stream().flatMap(BackupHistory::pieces).map(BackupPiece::timeMs)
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

    /// Deletes the expired pieces of a history. Keeps the intact snapshot on which the oldest
    /// retained moment builds, and all later pieces.
    private void trim(BackupHistory own, long cutoffMs) throws IOException {
        for (BackupPiece base : own.withoutWithdrawn().snapshots().reversed()) {
            if (base.timeMs() <= cutoffMs && !isDamaged(base)) {
                new PieceRemover(archive, piece -> deleteInFavourOf(base, piece))
                        .removeBefore(own, base, cutoffMs);
                if (!isDamaged(base)) {
                    return;
                }
            }
        }
    }

    /// Deletes a piece unless the snapshot `base` is damaged. The snapshot is only read back at the
    /// first piece that it replaces, because most rounds delete no such piece.
    private void deleteInFavourOf(BackupPiece base, BackupPiece piece) throws IOException {
        boolean replaced = piece.firstIndex() <= base.lastIndex();
        if (replaced ? isIntact(base) : !isDamaged(base)) {
            archive.delete(piece);
        }
    }

    /// Whether a snapshot is known to be damaged.
    private boolean isDamaged(BackupPiece snapshot) {
        return !intactBySnapshot.getOrDefault(snapshot, true);
    }

    private boolean isIntact(BackupPiece snapshot) throws IOException {
        if (!intactBySnapshot.containsKey(snapshot)) {
            archive.testDeletionBeside(snapshot); // spares the download if deletions are denied
            Optional<DamagedPiece> damage = archive.damageOf(snapshot);
            damage.ifPresent(found -> LOG.warn(
                    "a snapshot of the backup is damaged, so older ones are kept",
                    "error", found.getMessage(), "next-step", "run kvd backup verify"));
            intactBySnapshot.put(snapshot, damage.isEmpty());
        }
        return !isDamaged(snapshot);
    }

    /// An upper bound for the times of a history's pieces: the end of its last hour.
    private static long endMs(BackupHistory history) {
        return (history.pieces().mapToLong(BackupPiece::epochHour).max().orElseThrow() + 1)
                * BackupPiece.HOUR_MS;
    }
}
