package kv.member.backup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import kv.member.backup.archive.BackupArchive;
import kv.member.backup.archive.BackupHistory;
import kv.member.backup.archive.BackupPiece;
import kv.member.backup.archive.DamagedPiece;
import kv.member.backup.archive.PieceHeader;

/// A backup history at the target that a new leader may be able to continue.
///
/// @param newestPiece its newest piece of the log, or its newest snapshot if the catalog has lost
///     the log
/// @param header the header of that piece, if it can be read
/// @param problem why that piece or the newest snapshot cannot be read, such as a wrong encryption
///     key
record HistoryCandidate(BackupPiece newestPiece, boolean hasSnapshot, long beginMs,
        Optional<PieceHeader> header, Optional<DamagedPiece> problem) {

    /// The number of candidates from each of two groups: the newest histories, and those that end
    /// closest below the local applied index.
    private static final int MAX_COUNT = 3;

    /// Whether the history has only its first piece, which has no entries.
    boolean isEmpty() {
        return !hasSnapshot && newestPiece.firstIndex() > newestPiece.lastIndex()
                && newestPiece.timeMs() == beginMs;
    }

    /// Finds the candidates, the best first. Blocks.
    static List<HistoryCandidate> find(BackupArchive archive, long ownIndex) throws IOException {
        List<BackupHistory> all = archive.catalog();
        List<BackupHistory> nearest = all.stream()
                .filter(history -> logsOrSnapshots(history).getLast().lastIndex() <= ownIndex)
                .sorted(Comparator.comparingLong(
                        history -> -logsOrSnapshots(history).getLast().lastIndex()))
                .limit(MAX_COUNT).toList();
        List<HistoryCandidate> candidates = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            if (i >= all.size() - MAX_COUNT || nearest.contains(all.get(i))) {
                candidates.add(read(archive, all.get(i)));
            }
        }
        candidates.sort(Comparator.comparing(HistoryCandidate::hasSnapshot)
                .thenComparingLong(candidate -> candidate.newestPiece().lastIndex()).reversed());
        return candidates;
    }

    /// The history's log pieces, or its snapshots if the log is lost: these still show whether the
    /// backup is encrypted.
    private static List<BackupPiece> logsOrSnapshots(BackupHistory history) {
        return history.logs().isEmpty() ? history.snapshots() : history.logs();
    }

    private static HistoryCandidate read(BackupArchive archive, BackupHistory history)
            throws IOException {
        BackupPiece last = findNewestPiece(archive, history);
        List<DamagedPiece> problems = new ArrayList<>();
        Optional<PieceHeader> header = header(archive, last, problems);
        if (!history.snapshots().isEmpty()) {
            header(archive, history.snapshots().getLast(), problems);
        }
        if (header.isEmpty()) { // a cut piece does not show that the history is encrypted
            header(archive, logsOrSnapshots(history).getFirst(), problems);
        }
        return new HistoryCandidate(last, !history.snapshots().isEmpty(),
                logsOrSnapshots(history).getFirst().timeMs(), header,
                problems.stream().max(Comparator.comparing(DamagedPiece::failedToDecrypt)));
    }

    private static Optional<PieceHeader> header(BackupArchive archive, BackupPiece piece,
            List<DamagedPiece> problems) throws IOException {
        try {
            return Optional.of(archive.header(piece));
        } catch (DamagedPiece problem) {
            problems.add(problem);
            return Optional.empty();
        }
    }

    /// Finds the newest piece of a history. Lists the last two hours, because a deposed leader may
    /// have begun the newest hour with older entries.
    private static BackupPiece findNewestPiece(BackupArchive archive, BackupHistory history)
            throws IOException {
        List<BackupPiece> pieces = new ArrayList<>(logsOrSnapshots(history));
        List<Long> hours = history.logs().stream().map(BackupPiece::epochHour).distinct()
                .sorted(Comparator.reverseOrder()).limit(2).toList();
        for (long hour : hours) {
            pieces.addAll(archive.restOfHour(history.logs().stream()
                    .filter(first -> first.epochHour() == hour).findFirst().orElseThrow()));
        }
        return pieces.stream()
                .max(Comparator.comparingLong(BackupPiece::lastIndex)
                        .thenComparingLong(BackupPiece::timeMs))
                .orElseThrow();
    }
}
