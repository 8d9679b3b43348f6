package kv.member.backup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import kv.member.backup.archive.Archive;
import kv.member.backup.archive.DamagedPiece;
import kv.member.backup.archive.Header;
import kv.member.backup.archive.History;
import kv.member.backup.archive.Piece;

/// A backup history at the target that a new leader may be able to continue.
///
/// @param last its newest piece of the log, or its newest snapshot if the catalog has lost the log
/// @param header the header of that piece, if it can be read
/// @param problem why that piece or the newest snapshot cannot be read, such as a wrong encryption
///     key
record Candidate(Piece last, boolean hasSnapshot, long beginMs, Optional<Header> header,
        Optional<DamagedPiece> problem) {

    /// The number of candidates from each of two groups: the newest histories, and those that end
    /// closest below the local applied index.
    private static final int MAX_COUNT = 3;

    /// Finds the candidates, the best first. Blocks.
    static List<Candidate> find(Archive archive, long ownIndex) throws IOException {
        List<History> all = archive.catalog();
        List<History> nearest = all.stream()
                .filter(history -> listed(history).getLast().last() <= ownIndex)
                .sorted(Comparator.comparingLong(history -> -listed(history).getLast().last()))
                .limit(MAX_COUNT).toList();
        List<Candidate> candidates = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            if (i >= all.size() - MAX_COUNT || nearest.contains(all.get(i))) {
                candidates.add(read(archive, all.get(i)));
            }
        }
        candidates.sort(Comparator.comparing(Candidate::hasSnapshot)
                .thenComparingLong(candidate -> candidate.last().last()).reversed());
        return candidates;
    }

    /// The history's log pieces, or its snapshots if the log is lost: these still show whether the
    /// backup is encrypted.
    private static List<Piece> listed(History history) {
        return history.logs().isEmpty() ? history.snapshots() : history.logs();
    }

    private static Candidate read(Archive archive, History history) throws IOException {
        Piece last = lastPiece(archive, history);
        List<DamagedPiece> problems = new ArrayList<>();
        Optional<Header> header = header(archive, last, problems);
        if (!history.snapshots().isEmpty()) {
            header(archive, history.snapshots().getLast(), problems);
        }
        if (header.isEmpty()) { // a cut piece does not show that the history is encrypted
            header(archive, listed(history).getFirst(), problems);
        }
        return new Candidate(last, !history.snapshots().isEmpty(),
                listed(history).getFirst().timeMs(), header,
                problems.stream().max(Comparator.comparing(DamagedPiece::failedToDecrypt)));
    }

    private static Optional<Header> header(
            Archive archive, Piece piece, List<DamagedPiece> problems) throws IOException {
        try {
            return Optional.of(archive.header(piece));
        } catch (DamagedPiece problem) {
            problems.add(problem);
            return Optional.empty();
        }
    }

    /// Finds the newest piece of a history. Lists the last two hours, because a deposed leader may
    /// have begun the newest hour with older entries.
    private static Piece lastPiece(Archive archive, History history) throws IOException {
        List<Piece> pieces = new ArrayList<>(listed(history));
        List<Long> hours = history.logs().stream().map(Piece::hour).distinct()
                .sorted(Comparator.reverseOrder()).limit(2).toList();
        for (long hour : hours) {
            pieces.addAll(archive.restOfHour(history.logs().stream()
                    .filter(first -> first.hour() == hour).findFirst().orElseThrow()));
        }
        return pieces.stream()
                .max(Comparator.comparingLong(Piece::last).thenComparingLong(Piece::timeMs))
                .orElseThrow();
    }
}
