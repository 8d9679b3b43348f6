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
public final class BackupArchive {

    private static final int LIST_PAGE_SIZE = 50_000;
    /// Appended to a snapshot's name to form the name of the marker object that withdraws it.
    private static final String WITHDRAWN_SUFFIX = ".withdrawn";
    /// Appended to a piece's name to form a name that no object has.
    private static final String DELETION_TEST_SUFFIX = ".deletion-test";
    private static final Comparator<BackupMoment> MOMENT_ORDER =
            Comparator.comparingLong(BackupMoment::index).thenComparingLong(BackupMoment::timeMs);

    private final BackupTarget target;

    /// @param target is closed by the caller
    public BackupArchive(BackupTarget target) {
        this.target = target;
    }

    /// Lists all histories with all their pieces, oldest first.
    public List<BackupHistory> histories() throws IOException {
        Set<BackupPiece> withdrawn = new HashSet<>();
        List<BackupPiece> pieces = list(BackupPiece.CATALOG_PREFIX, withdrawn);
        List<BackupPiece> logs = list(BackupPiece.LOG_PREFIX);
        // A writer may have begun an hour between the two listings; that must not look like a gap.
        List<BackupPiece> newer = list(BackupPiece.CATALOG_PREFIX, withdrawn);
        newer.removeAll(Set.copyOf(pieces));
        newer.stream().filter(piece -> piece.kind() != BackupPiece.Kind.SNAPSHOT
                && logs.stream().anyMatch(log -> log.hourFolder().equals(piece.hourFolder())))
                .forEach(pieces::add);
        pieces.addAll(logs);
        return groupByHistory(pieces, withdrawn);
    }

    /// Lists all histories with their snapshots and the first piece of each hour, oldest first.
    public List<BackupHistory> catalog() throws IOException {
        Set<BackupPiece> withdrawn = new HashSet<>();
        return groupByHistory(list(BackupPiece.CATALOG_PREFIX, withdrawn), withdrawn);
    }

    /// Lists the remaining log pieces of an hour, given that hour's first piece from the catalog.
    public List<BackupPiece> restOfHour(BackupPiece first) throws IOException {
        return list(first.hourFolder());
    }

    /// Lists a history's log pieces in the hours that contain the entries after an index. One
    /// earlier hour is included, because a deposed leader may have begun an hour with older
    /// entries.
    ///
    /// @return the history with the pieces of these hours only
    public BackupHistory listSince(BackupHistory history, long index) throws IOException {
        long firstHour = history.logs().stream().filter(first -> first.firstIndex() - 1 <= index)
                .mapToLong(BackupPiece::epochHour).max().orElse(0) - 1;
        Set<BackupPiece> pieces = new HashSet<>(history.snapshots());
        for (BackupPiece first : history.logs()) {
            if (first.epochHour() >= firstHour) {
                pieces.add(first);
                pieces.addAll(restOfHour(first));
            }
        }
        return BackupHistory.of(history.id(), List.copyOf(pieces), history.withdrawnSnapshots());
    }

    private List<BackupPiece> list(String prefix) throws IOException {
        return list(prefix, new HashSet<>());
    }

    /// @param withdrawn receives the snapshots that have a withdrawal marker in the listing
    private List<BackupPiece> list(String prefix, Set<BackupPiece> withdrawn) throws IOException {
        List<BackupPiece> pieces = new ArrayList<>();
        String after = "";
        while (true) {
            List<StoredObject> some = target.list(prefix, after, LIST_PAGE_SIZE);
            some.forEach(object -> BackupPiece.parse(object.name()).ifPresent(pieces::add));
            some.stream().map(StoredObject::name).filter(name -> name.endsWith(WITHDRAWN_SUFFIX))
                    .map(name -> name.substring(0, name.length() - WITHDRAWN_SUFFIX.length()))
                    .forEach(name -> BackupPiece.parse(name).filter(BackupArchive::isSnapshot)
                            .ifPresent(withdrawn::add));
            if (some.size() < LIST_PAGE_SIZE) {
                return pieces;
            }
            after = some.getLast().name();
        }
    }

    private static boolean isSnapshot(BackupPiece piece) {
        return piece.kind() == BackupPiece.Kind.SNAPSHOT;
    }

    private static List<BackupHistory> groupByHistory(List<BackupPiece> pieces,
            Set<BackupPiece> withdrawn) {
        Map<String, List<BackupPiece>> byHistory = pieces.stream().collect(
                Collectors.groupingBy(BackupPiece::historyId, TreeMap::new, Collectors.toList()));
        return byHistory.entrySet().stream()
                .map(history -> BackupHistory.of(history.getKey(), history.getValue(), withdrawn))
                .toList();
    }

    /// Reads the header of a piece.
    public PieceHeader header(BackupPiece piece) throws IOException {
        return read(piece, in -> PieceCodec.readHeader(piece, in));
    }

    /// The size of a snapshot at the target; 0 if it is gone.
    public long storedBytes(BackupPiece snapshot) throws IOException {
        return target.list(BackupPiece.CATALOG_PREFIX + snapshot.historyId() + "/").stream()
                .filter(object -> object.name().equals(snapshot.name()))
                .mapToLong(StoredObject::size).sum();
    }

    /// The id of the member that has written a piece; empty if its header is damaged.
    public Optional<Long> writerId(BackupPiece piece) throws IOException {
        try {
            return Optional.of(header(piece).origin().memberId());
        } catch (DamagedPiece e) {
            return Optional.empty();
        }
    }

    /// Finds the newest moment that is not after a time.
    ///
    /// @return empty if the history's oldest snapshot is later
    /// @throws DamagedPiece if the moment may be among missing entries
    public Optional<BackupMoment> momentAt(BackupHistory history, long timeMs) throws IOException {
        Optional<BackupMoment> found = storedMomentAt(history, timeMs);
        if (found.isPresent() && found.get().timeMs() < timeMs) {
            long reached = Math.max(found.get().index(), lastIndexEndedBy(history, timeMs));
            for (BackupHistory.Gap gap : history.gaps()) {
                if (gap.firstIndex() - 1 == reached) {
                    throw DamagedPiece.missing(history, gap.firstIndex(), gap.lastIndex());
                }
            }
        }
        return found;
    }

    private Optional<BackupMoment> storedMomentAt(BackupHistory history, long timeMs)
            throws IOException {
        Optional<BackupPiece> snapshot = history.snapshotAtTime(timeMs);
        if (snapshot.isEmpty()) {
            return Optional.empty();
        }
        BackupMoment found = snapshot.get().endMoment();
        for (BackupPiece log
                : logsContinuingAfter(history, lastIndexEndedBy(history, timeMs), timeMs)) {
            found = newestMoment(found, log, timeMs);
        }
        for (BackupPiece log : logsEndedBy(history, timeMs)) {
            if (MOMENT_ORDER.compare(log.endMoment(), found) > 0) {
                found = newestMoment(found, log, timeMs);
            }
        }
        return Optional.of(found);
    }

    /// Finds a fallback if damage hides the moment for a time: the newest moment in the intact
    /// headers of the pieces before that time.
    ///
    /// @return empty if the history's oldest snapshot is later
    public Optional<BackupMoment> intactMomentBefore(BackupHistory history, long timeMs)
            throws IOException {
        Optional<BackupMoment> found = history.snapshotAtTime(timeMs).map(BackupPiece::endMoment);
        for (BackupPiece log : logsEndedBy(history, timeMs)) {
            if (found.isPresent() && MOMENT_ORDER.compare(log.endMoment(), found.get()) > 0) {
                found = Optional.of(newestIfIntact(found.get(), log, timeMs));
            }
        }
        return found;
    }

    private BackupMoment newestIfIntact(BackupMoment known, BackupPiece log, long timeMs)
            throws IOException {
        try {
            return newestMoment(known, log, timeMs);
        } catch (DamagedPiece e) {
            return known;
        }
    }

    /// The pieces of the log that have no moment after a time, newest first.
    private static List<BackupPiece> logsEndedBy(BackupHistory history, long timeMs) {
        return history.logs().stream().filter(log -> log.timeMs() <= timeMs)
                .sorted(Comparator.comparing(BackupPiece::endMoment, MOMENT_ORDER.reversed()))
                .toList();
    }

    /// The newer of `known` and the piece's newest moment up to a time. Reads the header, because a
    /// piece that was cut at the size limit has entries later than the time in its name.
    private BackupMoment newestMoment(BackupMoment known, BackupPiece log, long timeMs)
            throws IOException {
        return header(log).moments().stream().filter(moment -> moment.timeMs() <= timeMs)
                .reduce(known, BinaryOperator.maxBy(MOMENT_ORDER));
    }

    /// The last entry of the pieces that have no moment after a time.
    private static long lastIndexEndedBy(BackupHistory history, long timeMs) {
        return history.pieces().filter(piece -> piece.timeMs() <= timeMs)
                .mapToLong(BackupPiece::lastIndex).max().orElse(0);
    }

    /// Finds the moment after `found` if some of its writes may have happened before `timeMs`. This
    /// can be uncertain because a new leader does not know when its predecessor's entries were
    /// applied.
    public Optional<BackupMoment> uncertainMomentAfter(BackupHistory history, BackupMoment found,
            long timeMs) throws IOException {
        for (BackupPiece log : logsContinuingAfter(history, found.index(), timeMs)) {
            Optional<BackupMoment> untimed = header(log).moments().stream()
                    .filter(next -> next.index() > found.index()).findFirst()
                    .filter(next ->
                            next.appliedSinceMs() < timeMs && next.revision() > found.revision());
            if (untimed.isPresent()) {
                return untimed;
            }
        }
        return Optional.empty();
    }

    /// The first pieces that have entries after an index, and end after a time. There are several
    /// if a deposed leader has stored its last entries late, with later times than its successor.
    private static List<BackupPiece> logsContinuingAfter(BackupHistory history, long index,
            long timeMs) {
        long reached = Math.max(index, lastIndexEndedBy(history, timeMs));
        return history.logs().stream().filter(log -> log.timeMs() > timeMs
                && log.firstIndex() - 1 <= reached && index < log.lastIndex()).toList();
    }

    /// Checks that the last piece written before an entry is from the same log as the pieces that
    /// overlap it. An [EntryChainReader] would miss a copy of the cluster whose pieces end before
    /// the chain's snapshot.
    public void requireSameLog(BackupHistory history, long index) throws IOException {
        Optional<BackupPiece> latest = history.logs().stream()
                .filter(log -> log.lastIndex() < index)
                .max(Comparator.comparingLong(BackupPiece::timeMs));
        for (BackupPiece other : history.logs()) {
            if (latest.filter(log -> !log.equals(other) && log.timeMs() > other.timeMs()
                    && other.firstIndex() <= log.lastIndex()
                    && log.lastIndex() <= other.lastIndex()).isPresent()) {
                Optional<LogPiece> read = readIfIntact(other);
                if (read.isPresent()) {
                    EntryChainReader.requireSameLog(read.get(), latest.get());
                }
            }
        }
    }

    private Optional<LogPiece> readIfIntact(BackupPiece piece) throws IOException {
        try {
            return Optional.of(readLog(piece));
        } catch (DamagedPiece e) {
            return Optional.empty();
        }
    }

    /// Reads the entries after a snapshot of a history, one piece at a time.
    public EntryChainReader entriesAfter(BackupHistory history, BackupPiece snapshot) {
        return entriesAfter(history, snapshot, Optional.empty());
    }

    /// Reads the entries after a snapshot of a history.
    ///
    /// @param threads read later pieces in advance
    public EntryChainReader entriesAfter(BackupHistory history, BackupPiece snapshot,
            Optional<Executor> threads) {
        return new EntryChainReader(new PiecePrefetcher(this, threads), history, snapshot);
    }

    /// Reads and checks a piece of the log.
    public LogPiece readLog(BackupPiece piece) throws IOException {
        InputStream bytes = new ByteArrayInputStream(read(piece, InputStream::readAllBytes));
        PieceHeader header = PieceCodec.readHeader(piece, bytes);
        List<EncodedEntry> entries;
        try {
            entries = PieceCodec.readEntries(piece, PieceCodec.openContent(bytes));
        } catch (IOException | RuntimeException e) {
            throw DamagedPiece.of(piece, e);
        }
        if (PieceCodec.sizeBytes(entries) != header.sizeBytes() || LogFingerprint.differ(
                LogFingerprint.after(header.previousFingerprint(), entries), piece.fingerprint())) {
            throw new DamagedPiece(piece, "has other entries than its header says");
        }
        return new LogPiece(piece, header.origin(), header.moments(), header.previousFingerprint(),
                entries);
    }

    /// Copies a snapshot file with its SHA-256, which is checked at the end. Leaves `out` open.
    public void readSnapshot(BackupPiece piece, OutputStream out) throws IOException {
        read(piece, in -> {
            SnapshotContent.read(piece, PieceCodec.readHeader(piece, in).sizeBytes(), in, out);
            return null;
        });
    }

    /// Reads a whole snapshot, and returns its damage; empty if it is intact.
    public Optional<DamagedPiece> damageOf(BackupPiece snapshot) throws IOException {
        try {
            readSnapshot(snapshot, OutputStream.nullOutputStream());
            return Optional.empty();
        } catch (DamagedPiece damage) {
            return Optional.of(damage);
        }
    }

    private interface StreamParser<T> {
        T parse(InputStream in) throws IOException;
    }

    private <T> T read(BackupPiece piece, StreamParser<T> reading) throws IOException {
        try (InputStream in = target.read(piece.name())) {
            return reading.parse(in);
        } catch (NoSuchFileException e) {
            throw new DamagedPiece(piece, "is missing");
        } catch (UnreadableObject e) {
            throw new DamagedPiece(e);
        }
    }

    /// Stores a piece of the log.
    public void writeLog(LogPiece log) throws IOException {
        PieceHeader header = new PieceHeader(log.origin(), log.moments(), log.previousFingerprint(),
                PieceCodec.sizeBytes(log.entries()));
        target.write(log.piece().name(), out -> {
            OutputStream content = PieceCodec.writeHeader(log.piece(), header, out);
            PieceCodec.writeEntries(log.entries(), content);
            content.close(); // not after a failure, when it would write more
        });
    }

    /// Stores a snapshot.
    ///
    /// @param progress runs before each part; an exception cancels the write
    public void writeSnapshot(BackupPiece piece, PieceOrigin origin, BoltStream file,
            Runnable progress) throws IOException {
        PieceHeader header = new PieceHeader(origin, List.of(piece.endMoment()),
                LogFingerprint.UNKNOWN, file.sizeBytes() + SnapshotTrailer.SIZE);
        target.write(piece.name(), BackupTarget.Content.withEstimate(header.sizeBytes(), out -> {
            OutputStream content = PieceCodec.writeHeader(piece, header, out);
            SnapshotContent.write(file, content, progress);
            content.close();
        }));
    }

    /// Marks a snapshot as one that restores must not use. The snapshot itself stays.
    public void withdraw(BackupPiece snapshot) throws IOException {
        target.write(snapshot.name() + WITHDRAWN_SUFFIX, new byte[0]);
    }

    /// Takes back the withdrawal of a snapshot, if there is one.
    public void reinstate(BackupPiece snapshot) throws IOException {
        target.delete(snapshot.name() + WITHDRAWN_SUFFIX);
    }

    /// Fails if the target denies all deletions in the folder of a piece. Deletes nothing.
    public void testDeletionBeside(BackupPiece piece) throws IOException {
        target.delete(piece.name() + DELETION_TEST_SUFFIX);
    }

    /// Deletes a piece, if it exists. A snapshot's withdrawal marker is deleted last, so that a
    /// failure in between does not make the snapshot usable.
    public void delete(BackupPiece piece) throws IOException {
        target.delete(piece.name());
        if (isSnapshot(piece)) {
            reinstate(piece);
        }
    }
}
