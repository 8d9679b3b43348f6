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
import kv.member.backup.archive.Ancestry;
import kv.member.backup.archive.Archive;
import kv.member.backup.archive.DamagedPiece;
import kv.member.backup.archive.History;
import kv.member.backup.archive.Lineage;
import kv.member.backup.archive.Origin;
import kv.member.backup.archive.Piece;
import kv.member.backup.archive.Removal;
import kv.member.log.Log;

/// Deletes the backup pieces that no moment within the retention period needs, in the current
/// history and its ancestors. Just before, it reads back the snapshot that replaces them. A
/// withdrawn snapshot replaces nothing. Blocks.
///
/// @param writer this member, with the lineage of its history
/// @param nowMs the current time by the writer's clock
/// @param read for each snapshot that was read back, whether it was intact. From earlier rounds,
///     only the damaged ones are remembered
record Retention(Archive archive, Origin writer, long nowMs, Map<Piece, Boolean> read) {

    private static final Log LOG = Log.of(Retention.class);
    /// The most that a pause between two pieces of the catalog counts towards their age. A running
    /// backup adds a piece every hour. So neither a clock jump nor weeks of downtime expire the old
    /// pieces.
    private static final long MAX_PAUSE_MS = 2 * Piece.HOUR_MS;

    /// A history from which the current history descends.
    private record Ancestor(History history, long retentionMs) {
    }

    /// @param own the history that this member writes
    void apply(List<History> catalog, History own) throws IOException {
        read.values().removeIf(intact -> intact);
        List<Piece> usable = own.withoutWithdrawn().snapshots();
        if (usable.isEmpty()) {
            return;
        }
        List<Ancestor> ancestors = ancestors(new Ancestry(archive, catalog), own);
        List<History> line =
                Stream.concat(Stream.of(own), ancestors.stream().map(Ancestor::history)).toList();
        trim(own, cutoffMs(line, writer.retentionMs()));
        // Delete the oldest ancestor first, because it is only found through the newer ones.
        for (Ancestor ancestor : ancestors.reversed()) {
            long retentionMs = Math.max(writer.retentionMs(), ancestor.retentionMs());
            if (endMs(ancestor.history()) >= cutoffMs(line, retentionMs)
                    || !intact(usable.getLast())) {
                return;
            }
            new Removal(archive, archive::delete).all(ancestor.history());
            LOG.info("deleted an expired history of the backup",
                    "history", ancestor.history().id());
        }
    }

    /// Finds the ancestors of a history, newest first. Stops before a history that cannot be read,
    /// or that was still written after its child began: its cluster ran beside this one.
    private List<Ancestor> ancestors(Ancestry ancestry, History own) throws IOException {
        List<Ancestor> found = new ArrayList<>();
        Set<String> seen = new HashSet<>(Set.of(own.id()));
        Lineage lineage = writer.notes().lineage();
        while (seen.add(lineage.parent())) {
            long beginMs = lineage.beginMs();
            Optional<History> parent = ancestry.parent(lineage)
                    .filter(history -> endMs(history) <= beginMs + MAX_PAUSE_MS);
            Optional<Origin> origin =
                    parent.isPresent() ? ancestry.writer(parent.get()) : Optional.empty();
            if (origin.isPresent()) {
                found.add(new Ancestor(parent.get(), origin.get().retentionMs()));
                lineage = origin.get().notes().lineage();
            }
        }
        return found;
    }

    /// The time of the oldest moment that must be kept.
    private long cutoffMs(List<History> line, long retentionMs) {
        List<Long> times = line.stream().flatMap(History::pieces).map(Piece::timeMs)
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
    private void trim(History own, long cutoffMs) throws IOException {
        for (Piece base : own.withoutWithdrawn().snapshots().reversed()) {
            if (base.timeMs() <= cutoffMs && !isDamaged(base)) {
                new Removal(archive, piece -> deleteInFavourOf(base, piece))
                        .before(own, base, cutoffMs);
                if (!isDamaged(base)) {
                    return;
                }
            }
        }
    }

    /// Deletes a piece unless the snapshot `base` is damaged. The snapshot is only read back at the
    /// first piece that it replaces, because most rounds delete no such piece.
    private void deleteInFavourOf(Piece base, Piece piece) throws IOException {
        boolean replaced = piece.first() <= base.last();
        if (replaced ? intact(base) : !isDamaged(base)) {
            archive.delete(piece);
        }
    }

    /// Whether a snapshot is known to be damaged.
    boolean isDamaged(Piece snapshot) {
        return !read.getOrDefault(snapshot, true);
    }

    private boolean intact(Piece snapshot) throws IOException {
        if (!read.containsKey(snapshot)) {
            Optional<DamagedPiece> damage = archive.damageOf(snapshot);
            damage.ifPresent(found -> LOG.warn(
                    "a snapshot of the backup is damaged, so older ones are kept",
                    "error", found.getMessage(), "next-step", "run kvd backup verify"));
            read.put(snapshot, damage.isEmpty());
        }
        return !isDamaged(snapshot);
    }

    /// An upper bound for the times of a history's pieces: the end of its last hour.
    private static long endMs(History history) {
        return (history.pieces().mapToLong(Piece::hour).max().orElseThrow() + 1) * Piece.HOUR_MS;
    }
}
