package kv.member.backup.archive;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import kv.api.spi.backup.BackupTarget;
import kv.api.spi.backup.StoredObject;
import kv.api.spi.backup.UnreadableObject;
import kv.store.bolt.BoltStream;
import kv.store.bolt.SnapshotTrailer;
import kv.store.wal.EncodedEntry;

/// Lists, reads, writes and deletes the pieces of the backup histories at a target. Any thread; all
/// calls block.
///
/// A [DamagedPiece] means that stored data is bad or missing. Any other [IOException] is a failure
/// of the target.
public final class Archive {

    private static final int NAMES_AT_A_TIME = 50_000;
    /// Appended to a snapshot's name to form the name of the marker object that withdraws it.
    private static final String WITHDRAWN = ".withdrawn";
    private static final Comparator<Moment> PROGRESS =
            Comparator.comparingLong(Moment::index).thenComparingLong(Moment::timeMs);

    private final BackupTarget target;

    /// @param target is closed by the caller
    public Archive(BackupTarget target) {
        this.target = target;
    }

    /// Lists all histories with all their pieces, oldest first.
    public List<History> histories() throws IOException {
        Set<Piece> withdrawn = new HashSet<>();
        List<Piece> pieces = list(Piece.CATALOG, withdrawn);
        List<Piece> logs = list(Piece.LOG);
        // A writer may have begun an hour between the two listings; that must not look like a gap.
        List<Piece> newer = list(Piece.CATALOG, withdrawn);
        newer.removeAll(Set.copyOf(pieces));
        newer.stream().filter(piece -> piece.kind() != Piece.Kind.SNAPSHOT
                && logs.stream().anyMatch(log -> log.hourFolder().equals(piece.hourFolder())))
                .forEach(pieces::add);
        pieces.addAll(logs);
        return group(pieces, withdrawn);
    }

    /// Lists all histories with their snapshots and the first piece of each hour, oldest first.
    public List<History> catalog() throws IOException {
        Set<Piece> withdrawn = new HashSet<>();
        return group(list(Piece.CATALOG, withdrawn), withdrawn);
    }

    /// Lists the remaining log pieces of an hour, given that hour's first piece from the catalog.
    public List<Piece> restOfHour(Piece first) throws IOException {
        return list(first.hourFolder());
    }

    /// Lists a history's log pieces in the hours that contain the entries after an index. One
    /// earlier hour is included, because a deposed leader may have begun an hour with older
    /// entries.
    ///
    /// @return the history with the pieces of these hours only
    public History since(History history, long index) throws IOException {
        long firstHour = history.logs().stream().filter(first -> first.first() - 1 <= index)
                .mapToLong(Piece::hour).max().orElse(0) - 1;
        Set<Piece> pieces = new HashSet<>(history.snapshots());
        for (Piece first : history.logs()) {
            if (first.hour() >= firstHour) {
                pieces.add(first);
                pieces.addAll(restOfHour(first));
            }
        }
        return History.of(history.id(), List.copyOf(pieces), history.withdrawn());
    }

    private List<Piece> list(String prefix) throws IOException {
        return list(prefix, new HashSet<>());
    }

    /// @param withdrawn receives the snapshots that have a withdrawal marker in the listing
    private List<Piece> list(String prefix, Set<Piece> withdrawn) throws IOException {
        List<Piece> pieces = new ArrayList<>();
        String after = "";
        while (true) {
            List<StoredObject> some = target.list(prefix, after, NAMES_AT_A_TIME);
            some.forEach(object -> Piece.parse(object.name()).ifPresent(pieces::add));
            some.stream().map(StoredObject::name).filter(name -> name.endsWith(WITHDRAWN))
                    .map(name -> name.substring(0, name.length() - WITHDRAWN.length()))
                    .forEach(name -> Piece.parse(name).filter(Archive::isSnapshot)
                            .ifPresent(withdrawn::add));
            if (some.size() < NAMES_AT_A_TIME) {
                return pieces;
            }
            after = some.getLast().name();
        }
    }

    private static boolean isSnapshot(Piece piece) {
        return piece.kind() == Piece.Kind.SNAPSHOT;
    }

    private static List<History> group(List<Piece> pieces, Set<Piece> withdrawn) {
        Map<String, List<Piece>> byHistory = pieces.stream().collect(
                Collectors.groupingBy(Piece::history, TreeMap::new, Collectors.toList()));
        return byHistory.entrySet().stream()
                .map(history -> History.of(history.getKey(), history.getValue(), withdrawn))
                .toList();
    }

    /// Reads the header of a piece.
    public Header header(Piece piece) throws IOException {
        return read(piece, in -> PieceCodec.header(piece, in));
    }

    /// The size of a snapshot at the target; 0 if it is gone.
    public long storedBytes(Piece snapshot) throws IOException {
        return target.list(Piece.CATALOG + snapshot.history() + "/").stream()
                .filter(object -> object.name().equals(snapshot.name()))
                .mapToLong(StoredObject::size).sum();
    }

    /// The id of the member that has written a piece; empty if its header is damaged.
    public Optional<Long> writerId(Piece piece) throws IOException {
        try {
            return Optional.of(header(piece).origin().memberId());
        } catch (DamagedPiece _) {
            return Optional.empty();
        }
    }

    /// Finds the newest moment that is not after a time.
    ///
    /// @return empty if the history's oldest snapshot is later
    /// @throws DamagedPiece if the moment may be among missing entries
    public Optional<Moment> momentAt(History history, long timeMs) throws IOException {
        Optional<Moment> found = storedMomentAt(history, timeMs);
        if (found.isPresent() && found.get().timeMs() < timeMs) {
            long reached = Math.max(found.get().index(), endedIndex(history, timeMs));
            for (History.Gap gap : history.gaps()) {
                if (gap.first() - 1 == reached) {
                    throw DamagedPiece.missing(history, gap.first(), gap.last());
                }
            }
        }
        return found;
    }

    private Optional<Moment> storedMomentAt(History history, long timeMs) throws IOException {
        Optional<Piece> snapshot = history.snapshotAtTime(timeMs);
        if (snapshot.isEmpty()) {
            return Optional.empty();
        }
        Moment found = snapshot.get().end();
        for (Piece log : continuing(history, endedIndex(history, timeMs), timeMs)) {
            found = newest(found, log, timeMs);
        }
        for (Piece log : ended(history, timeMs)) {
            if (PROGRESS.compare(log.end(), found) > 0) {
                found = newest(found, log, timeMs);
            }
        }
        return Optional.of(found);
    }

    /// Finds a fallback if damage hides the moment for a time: the newest moment in the intact
    /// headers of the pieces before that time.
    ///
    /// @return empty if the history's oldest snapshot is later
    public Optional<Moment> intactMomentBefore(History history, long timeMs) throws IOException {
        Optional<Moment> found = history.snapshotAtTime(timeMs).map(Piece::end);
        for (Piece log : ended(history, timeMs)) {
            if (found.isPresent() && PROGRESS.compare(log.end(), found.get()) > 0) {
                found = Optional.of(newestIfIntact(found.get(), log, timeMs));
            }
        }
        return found;
    }

    private Moment newestIfIntact(Moment known, Piece log, long timeMs) throws IOException {
        try {
            return newest(known, log, timeMs);
        } catch (DamagedPiece _) {
            return known;
        }
    }

    /// The pieces of the log that have no moment after a time, newest first.
    private static List<Piece> ended(History history, long timeMs) {
        return history.logs().stream().filter(log -> log.timeMs() <= timeMs)
                .sorted(Comparator.comparing(Piece::end, PROGRESS.reversed())).toList();
    }

    /// The newer of `known` and the piece's newest moment up to a time. Reads the header, because a
    /// piece that was cut at the size limit has entries later than the time in its name.
    private Moment newest(Moment known, Piece log, long timeMs) throws IOException {
        return header(log).moments().stream().filter(moment -> moment.timeMs() <= timeMs)
                .reduce(known, BinaryOperator.maxBy(PROGRESS));
    }

    /// The last entry of the pieces that have no moment after a time.
    private static long endedIndex(History history, long timeMs) {
        return history.pieces().filter(piece -> piece.timeMs() <= timeMs)
                .mapToLong(Piece::last).max().orElse(0);
    }

    /// Finds the moment after `found` if some of its writes may have happened before `timeMs`. This
    /// can be uncertain because a new leader does not know when its predecessor's entries were
    /// applied.
    public Optional<Moment> untimedAfter(History history, Moment found, long timeMs)
            throws IOException {
        for (Piece log : continuing(history, found.index(), timeMs)) {
            Optional<Moment> untimed = header(log).moments().stream()
                    .filter(next -> next.index() > found.index()).findFirst()
                    .filter(next -> next.sinceMs() < timeMs && next.revision() > found.revision());
            if (untimed.isPresent()) {
                return untimed;
            }
        }
        return Optional.empty();
    }

    /// The first pieces that have entries after an index, and end after a time. There are several
    /// if a deposed leader has stored its last entries late, with later times than its successor.
    private static List<Piece> continuing(History history, long index, long timeMs) {
        long reached = Math.max(index, endedIndex(history, timeMs));
        return history.logs().stream().filter(log -> log.timeMs() > timeMs
                && log.first() - 1 <= reached && index < log.last()).toList();
    }

    /// Checks that the last piece written before an entry is from the same log as the pieces that
    /// overlap it. An [EntryChain] would miss a copy of the cluster whose pieces end before the
    /// chain's snapshot.
    public void requireOneLog(History history, long index) throws IOException {
        Optional<Piece> latest = history.logs().stream().filter(log -> log.last() < index)
                .max(Comparator.comparingLong(Piece::timeMs));
        for (Piece other : history.logs()) {
            if (latest.filter(log -> !log.equals(other) && log.timeMs() > other.timeMs()
                    && other.first() <= log.last() && log.last() <= other.last()).isPresent()) {
                Optional<LogPiece> read = readIfIntact(other);
                if (read.isPresent()) {
                    EntryChain.compare(read.get(), latest.get());
                }
            }
        }
    }

    private Optional<LogPiece> readIfIntact(Piece piece) throws IOException {
        try {
            return Optional.of(readLog(piece));
        } catch (DamagedPiece _) {
            return Optional.empty();
        }
    }

    /// Reads the entries after a snapshot of a history, one piece at a time.
    public EntryChain entriesAfter(History history, Piece snapshot) {
        return entriesAfter(history, snapshot, Optional.empty());
    }

    /// Reads the entries after a snapshot of a history.
    ///
    /// @param threads read later pieces in advance
    public EntryChain entriesAfter(History history, Piece snapshot, Optional<Executor> threads) {
        return new EntryChain(new ReadAhead(this, threads), history, snapshot);
    }

    /// Reads and checks a piece of the log.
    public LogPiece readLog(Piece piece) throws IOException {
        InputStream bytes = new ByteArrayInputStream(read(piece, InputStream::readAllBytes));
        Header header = PieceCodec.header(piece, bytes);
        List<EncodedEntry> entries;
        try {
            entries = PieceCodec.readEntries(piece, PieceCodec.content(bytes));
        } catch (IOException | RuntimeException e) {
            throw DamagedPiece.of(piece, e);
        }
        if (PieceCodec.sizeBytes(entries) != header.sizeBytes() || Fingerprint.differ(
                Fingerprint.after(header.previous(), entries), piece.fingerprint())) {
            throw new DamagedPiece(piece, "has other entries than its header says");
        }
        return new LogPiece(piece, header.origin(), header.moments(), header.previous(), entries);
    }

    /// Copies a snapshot file with its SHA-256, which is checked at the end. Leaves `out` open.
    public void readSnapshot(Piece piece, OutputStream out) throws IOException {
        read(piece, in -> {
            SnapshotContent.read(piece, PieceCodec.header(piece, in).sizeBytes(), in, out);
            return null;
        });
    }

    /// Reads a whole snapshot, and returns its damage; empty if it is intact.
    public Optional<DamagedPiece> damageOf(Piece snapshot) throws IOException {
        try {
            readSnapshot(snapshot, OutputStream.nullOutputStream());
            return Optional.empty();
        } catch (DamagedPiece damage) {
            return Optional.of(damage);
        }
    }

    private interface Reading<T> {
        T from(InputStream in) throws IOException;
    }

    private <T> T read(Piece piece, Reading<T> reading) throws IOException {
        try (InputStream in = target.read(piece.name())) {
            return reading.from(in);
        } catch (NoSuchFileException e) {
            throw new DamagedPiece(piece, "is missing");
        } catch (UnreadableObject e) {
            throw new DamagedPiece(e);
        }
    }

    /// Stores a piece of the log.
    public void writeLog(LogPiece log) throws IOException {
        Header header = new Header(
                log.origin(), log.moments(), log.previous(), PieceCodec.sizeBytes(log.entries()));
        target.write(log.piece().name(), out -> {
            OutputStream content = PieceCodec.begin(log.piece(), header, out);
            PieceCodec.writeEntries(log.entries(), content);
            content.close(); // not after a failure, when it would write more
        });
    }

    /// Stores a snapshot.
    ///
    /// @param progress runs before each part; an exception cancels the write
    public void writeSnapshot(Piece piece, Origin origin, BoltStream file, Runnable progress)
            throws IOException {
        Header header = new Header(origin, List.of(piece.end()), Fingerprint.UNKNOWN,
                file.sizeBytes() + SnapshotTrailer.SIZE);
        target.write(piece.name(), out -> {
            OutputStream content = PieceCodec.begin(piece, header, out);
            SnapshotContent.write(file, content, progress);
            content.close();
        });
    }

    /// Marks a snapshot as one that restores must not use. The snapshot itself stays.
    public void withdraw(Piece snapshot) throws IOException {
        target.write(snapshot.name() + WITHDRAWN, new byte[0]);
    }

    /// Takes back the withdrawal of a snapshot, if there is one.
    public void reinstate(Piece snapshot) throws IOException {
        target.delete(snapshot.name() + WITHDRAWN);
    }

    /// Deletes a piece, if it exists. A snapshot's withdrawal marker is deleted last, so that a
    /// failure in between does not make the snapshot usable.
    public void delete(Piece piece) throws IOException {
        target.delete(piece.name());
        if (isSnapshot(piece)) {
            reinstate(piece);
        }
    }
}
