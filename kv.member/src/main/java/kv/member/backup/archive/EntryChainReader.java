package kv.member.backup.archive;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Reads the entries after a snapshot, piece by piece. It checks that each piece continues the one
/// before, and that all pieces which overlap are of the same log. One thread at a time.
public final class EntryChainReader {

    private final PiecePrefetcher reader;
    private final BackupHistory history;
    private final ArrayDeque<BackupPiece> laterPieces;
    /// The pieces that begin at or before the next entry, and are not yet compared.
    private final List<BackupPiece> uncomparedPieces = new ArrayList<>();
    private BackupPiece lastReadPiece;
    private BackupMoment reachedMoment;

    EntryChainReader(PiecePrefetcher reader, BackupHistory history, BackupPiece snapshot) {
        this.reader = reader;
        this.history = history;
        laterPieces = new ArrayDeque<>(history.logs().stream()
                .filter(log -> log.lastIndex() > snapshot.lastIndex()).toList());
        lastReadPiece = snapshot;
        reachedMoment = snapshot.endMoment();
    }

    /// The moment at the end of the entries read so far.
    public BackupMoment reachedMoment() {
        return reachedMoment;
    }

    /// Reads the next entries.
    ///
    /// @return a piece without the entries that were returned before; empty at the end
    /// @throws DamagedPiece if no intact piece has the next entry, although there are later ones
    public Optional<LogPiece> next() throws IOException {
        while (!laterPieces.isEmpty()
                && laterPieces.peek().firstIndex() - 1 <= reachedMoment.index()) {
            uncomparedPieces.add(laterPieces.poll());
        }
        List<BackupPiece> candidates = uncomparedPieces.stream()
                .filter(log -> log.lastIndex() > reachedMoment.index())
                .sorted(Comparator.comparingLong(BackupPiece::lastIndex).reversed()).toList();
        if (candidates.isEmpty()) {
            requireReached(laterPieces.isEmpty() ? history.snapshots().getLast().lastIndex()
                    : laterPieces.peek().firstIndex() - 1);
            return Optional.empty();
        }
        LogPiece read = readAny(candidates);
        requireSameLog(read, lastReadPiece);
        for (BackupPiece other : uncomparedPieces) {
            if (other.lastIndex() >= reachedMoment.index()
                    && other.lastIndex() <= read.piece().lastIndex()) {
                requireSameLog(read, other);
            }
        }
        uncomparedPieces.removeIf(other -> other.lastIndex() <= read.piece().lastIndex());
        final LogPiece fresh = read.after(reachedMoment.index());
        lastReadPiece = read.piece();
        reachedMoment = new BackupMoment(lastReadPiece.lastIndex(),
                Math.max(lastReadPiece.revision(), reachedMoment.revision()),
                Math.max(lastReadPiece.timeMs(), reachedMoment.timeMs()));
        return Optional.of(fresh);
    }

    /// Checks that reading has reached an index that is known to be stored.
    public void requireReached(long index) throws DamagedPiece {
        if (index > reachedMoment.index()) {
            throw DamagedPiece.missing(history, reachedMoment.index() + 1, index);
        }
    }

    private LogPiece readAny(List<BackupPiece> candidates) throws IOException {
        IOException first = null;
        for (BackupPiece candidate : candidates) {
            try {
                return reader.read(candidate, laterPieces);
            } catch (IOException failed) {
                first = first == null ? failed : first;
            }
        }
        throw first;
    }

    static void requireSameLog(LogPiece read, BackupPiece other) throws DamagedPiece {
        if (LogFingerprint.differ(read.fingerprintAt(other.lastIndex()), other.fingerprint())) {
            throw new DamagedPiece(read.piece(), "and " + other.name() + " differ at index "
                    + other.lastIndex() + ": copies of one cluster have written to this history");
        }
    }
}
