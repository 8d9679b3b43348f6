package kv.member.backup.archive;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Reads the entries after a snapshot, piece by piece. It checks that each piece continues the one
/// before, and that all pieces which overlap are of the same log. One thread at a time.
public final class EntryChain {

    private final ReadAhead reader;
    private final History history;
    private final ArrayDeque<Piece> later;
    /// The pieces that begin at or before the next entry, and are not yet compared.
    private final List<Piece> begun = new ArrayList<>();
    private Piece latest;
    private Moment reached;

    EntryChain(ReadAhead reader, History history, Piece snapshot) {
        this.reader = reader;
        this.history = history;
        later = new ArrayDeque<>(history.logs().stream()
                .filter(log -> log.last() > snapshot.last()).toList());
        latest = snapshot;
        reached = snapshot.end();
    }

    /// The moment at the end of the entries read so far.
    public Moment reached() {
        return reached;
    }

    /// Reads the next entries.
    ///
    /// @return a piece without the entries that were returned before; empty at the end
    /// @throws DamagedPiece if no intact piece has the next entry, although there are later ones
    public Optional<LogPiece> next() throws IOException {
        while (!later.isEmpty() && later.peek().first() - 1 <= reached.index()) {
            begun.add(later.poll());
        }
        List<Piece> candidates = begun.stream().filter(log -> log.last() > reached.index())
                .sorted(Comparator.comparingLong(Piece::last).reversed()).toList();
        if (candidates.isEmpty()) {
            requireReached(later.isEmpty() ? history.snapshots().getLast().last()
                    : later.peek().first() - 1);
            return Optional.empty();
        }
        LogPiece read = readAny(candidates);
        compare(read, latest);
        for (Piece other : begun) {
            if (other.last() >= reached.index() && other.last() <= read.piece().last()) {
                compare(read, other);
            }
        }
        begun.removeIf(other -> other.last() <= read.piece().last());
        final LogPiece fresh = read.after(reached.index());
        latest = read.piece();
        reached = new Moment(latest.last(), Math.max(latest.revision(), reached.revision()),
                Math.max(latest.timeMs(), reached.timeMs()));
        return Optional.of(fresh);
    }

    /// Checks that reading has reached an index that is known to be stored.
    public void requireReached(long index) throws DamagedPiece {
        if (index > reached.index()) {
            throw DamagedPiece.missing(history, reached.index() + 1, index);
        }
    }

    private LogPiece readAny(List<Piece> candidates) throws IOException {
        IOException first = null;
        for (Piece candidate : candidates) {
            try {
                return reader.read(candidate, later);
            } catch (IOException failed) {
                first = first == null ? failed : first;
            }
        }
        throw first;
    }

    static void compare(LogPiece read, Piece other) throws DamagedPiece {
        if (Fingerprint.differ(read.fingerprintAt(other.last()), other.fingerprint())) {
            throw new DamagedPiece(read.piece(), "and " + other.name() + " differ at index "
                    + other.last() + ": copies of one cluster have written to this history");
        }
    }
}
