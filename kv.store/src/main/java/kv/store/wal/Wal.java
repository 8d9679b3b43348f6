package kv.store.wal;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import kv.store.file.BrokenStore;
import kv.store.file.FileAccess.OpenMode;
import kv.store.file.StoreFile;
import kv.store.file.StoreRefusal;

/// The write-ahead log of a member, in etcd's format.
///
/// Owned by kvd-wal after start, which must not be interrupted. Not thread-safe.
///
/// - [#append] adds records to a buffer. [#sync] writes the buffer with one call and one fdatasync.
///   Only then may the entries be acknowledged.
/// - The commit index in a state record only includes entries that were durable before the batch;
///   the next batch contains the rest. So an incomplete write can only affect entries of the last
///   batch, none of which were acknowledged (see [TornTail]).
/// - When a segment has reached its maximum size after a batch, a new one is started. Both are
///   complete and durable when [#sync] returns.
/// - A failed write or sync throws [BrokenStore], which ends the process. The object must not be
///   used afterwards.
public final class Wal implements AutoCloseable {

    private final WalDirectory directory;
    private final ByteString metadata;
    private final List<SegmentName> segments;
    private final EntryOffsets offsets;
    private final RecordWriter writer;
    private StoreFile tail;
    private WalState wanted;
    private WalState written;
    private long lastIndex;
    private long durableIndex;
    private boolean dirty;
    private Runnable pendingRepair;

    private Wal(WalDirectory directory, ByteString metadata, List<SegmentName> segments,
            EntryOffsets offsets, StoreFile tail, RecordWriter writer) {
        this.directory = directory;
        this.metadata = metadata;
        this.segments = new ArrayList<>(segments);
        this.offsets = offsets;
        this.tail = tail;
        this.writer = writer;
    }

    /// Creates a log without entries. Durable on return; if the process crashes before that, there
    /// is no log.
    ///
    /// @param metadata content of the log's metadata record, an encoded etcdserverpb.Metadata
    /// @throws StoreRefusal if the directory cannot be created
    public static Wal create(WalDirectory directory, ByteString metadata) {
        return create(directory, metadata, List.of(), WalState.NONE);
    }

    /// Creates a log that starts with committed entries, such as the initial members of a new
    /// cluster. Durable on return; if the process crashes before that, there is no log.
    ///
    /// @param metadata content of the log's metadata record, an encoded etcdserverpb.Metadata
    /// @param founding the first entries, starting at index 1
    /// @param state state after them; not written if it is [WalState#NONE]
    /// @throws StoreRefusal if the directory cannot be created
    public static Wal create(WalDirectory directory, ByteString metadata,
            List<EncodedEntry> founding, WalState state) {
        create(directory, metadata, WalSnapshot.NONE, founding, state);
        return open(directory, WalPosition.START, 0).wal();
    }

    /// Creates a log that starts after a snapshot. Needed when no log entries exist for the
    /// engine's data. Durable on return; if the process crashes before that, there is no log.
    ///
    /// @param metadata content of the log's metadata record, an encoded etcdserverpb.Metadata
    /// @param snapshot position of the engine
    /// @param state state at that position
    /// @throws StoreRefusal if the directory cannot be created
    public static void createAfter(WalDirectory directory, ByteString metadata,
            WalSnapshot snapshot, WalState state) {
        create(directory, metadata, snapshot, List.of(), state);
    }

    private static void create(WalDirectory directory, ByteString metadata, WalSnapshot snapshot,
            List<EncodedEntry> founding, WalState state) {
        StoreFile file = directory.begin();
        try (file) {
            RecordWriter writer = new RecordWriter(new RunningChecksum(0), file, 0);
            writer.addChecksum();
            writer.addRecord(Frame.METADATA, metadata.toByteArray());
            writer.addRecord(Frame.SNAPSHOT, RecordContents.encode(WalSnapshot.NONE));
            if (!snapshot.equals(WalSnapshot.NONE)) {
                writer.addRecord(Frame.SNAPSHOT, RecordContents.encode(snapshot));
            }
            founding.forEach(writer::addEntry);
            if (!state.equals(WalState.NONE)) {
                writer.addRecord(Frame.STATE, RecordContents.encode(state));
            }
            writer.flush();
            file.syncAll();
        }
        directory.finish(SegmentName.FIRST);
    }

    /// Opens an existing log like `check`, and repairs it.
    public static OpenedWal open(WalDirectory directory, WalPosition from, long floor) {
        OpenedWal opened = check(directory, from, floor);
        try {
            opened.wal().repair();
            return opened;
        } catch (RuntimeException | Error failed) {
            opened.wal().close();
            throw failed;
        }
    }

    /// Opens an existing log and reads the entries after a position. Changes nothing until
    /// [#repair] is called or a record is added.
    ///
    /// What it has read is durable on return. A killed process may have left entries, a vote or the
    /// name of a segment unsynced, and the member is about to act on them.
    ///
    /// @param from position that the storage engine has durably applied; entries after it are
    ///        returned
    /// @param floor the engine's consistent index, which must be in the log; no entry at or below
    ///        it is removed
    /// @throws StoreRefusal if the log is damaged or does not match the engine
    public static OpenedWal check(WalDirectory directory, WalPosition from, long floor) {
        return check(directory, from, floor, Long.MAX_VALUE);
    }

    /// Like [#check(WalDirectory, WalPosition, long)], but leaves the oldest committed entries on
    /// disk if all together take more than `maxBytes`. [#read] returns them.
    public static OpenedWal check(
            WalDirectory directory, WalPosition from, long floor, long maxBytes) {
        List<SegmentName> segments = directory.segmentsAfter(from);
        LogScan scan = new LogScan(directory, from, maxBytes);
        scan.read(segments);
        StoreFile tail = directory.open(segments.getLast(), OpenMode.WRITE);
        try {
            return check(directory, scan, tail, floor);
        } catch (RuntimeException | Error refused) {
            tail.close();
            throw refused;
        }
    }

    private static OpenedWal check(
            WalDirectory directory, LogScan scan, StoreFile tail, long floor) {
        requireUnused(tail, tail.tryLock());
        final Optional<TornTail> torn = LogRepair.judge(scan, tail, floor);
        scan.requirePosition();
        tail.sync(); // earlier segments were synced before their successors were created
        directory.files().syncDirectory(directory.path());

        RecordWriter writer = new RecordWriter(scan.checksum(), tail, scan.endOffset());
        // Includes the segments that were not read, so that they can be deleted later.
        Wal wal = new Wal(directory, scan.metadata(), directory.segments(), scan.offsets(), tail,
                writer);
        wal.pendingRepair = () -> {
            directory.deleteUnfinished();
            LogRepair.prepareTail(directory, tail, scan.endOffset(), torn);
        };
        wal.wanted = scan.state();
        wal.written = scan.state();
        wal.lastIndex = scan.last().index();
        wal.durableIndex = wal.lastIndex;
        return new OpenedWal(wal, new WalContents(scan.metadata(), scan.state(), scan.entries(),
                scan.leftOnDisk(), scan.snapshots(), scan.earlier(), scan.last(), torn));
    }

    /// Removes what a crash has left behind: an incomplete write at the end, and unfinished
    /// segments. Only the first call has an effect.
    public void repair() {
        Runnable due = pendingRepair;
        if (due != null) {
            pendingRepair = null;
            due.run();
        }
    }

    /// Adds entries and then the state to the batch.
    ///
    /// @param entries in order; if the first is at or below the last index, it replaces that entry
    ///        and all later ones
    /// @param state the new state, or null if unchanged
    public void append(List<EncodedEntry> entries, WalState state) {
        repair();
        for (int i = 0; i < entries.size(); i++) {
            append(entries.get(i));
        }
        if (state != null) {
            wanted = state;
        }
        long commit = Math.min(wanted.commit(), Math.max(written.commit(), durableIndex));
        WalState safe = new WalState(wanted.term(), wanted.vote(), commit);
        if (!safe.equals(written)) {
            writer.addRecord(Frame.STATE, RecordContents.encode(safe));
            written = safe;
            dirty = true;
        }
    }

    private void append(EncodedEntry entry) {
        long index = entry.index();
        if (index > lastIndex + 1 || index <= written.commit()) {
            throw new IllegalArgumentException("entry " + index + " after entry " + lastIndex
                    + " of a log committed up to " + written.commit());
        }
        offsets.add(index, segments.getLast(), writer.offset(), writer.checksum());
        writer.addEntry(entry);
        lastIndex = index;
        durableIndex = Math.min(durableIndex, index - 1);
        dirty = true;
    }

    /// Writes the batch without making it durable; [#sync] must follow.
    public void write() {
        writer.flush();
    }

    /// Bytes written since the log was opened. Any thread.
    public long writtenBytes() {
        return writer.writtenBytes();
    }

    /// Writes the batch and makes it durable. Does nothing if the batch is empty.
    public void sync() {
        if (!dirty) {
            return;
        }
        writer.flush();
        if (writer.offset() >= directory.segmentBytes()) {
            cut();
        } else {
            writer.sync(directory.segmentBytes());
        }
        durableIndex = lastIndex;
        dirty = false;
    }

    /// Truncates the segment to its used size and starts the next one with the running checksum,
    /// the metadata and the state.
    private void cut() {
        tail.truncate(writer.offset());
        tail.sync();
        SegmentName next = new SegmentName(segments.getLast().sequence() + 1, lastIndex + 1);
        StoreFile file = directory.createUnfinished(next);
        writer.continueIn(file);
        writer.addChecksum();
        writer.addRecord(Frame.METADATA, metadata.toByteArray());
        writer.addRecord(Frame.STATE, RecordContents.encode(written));
        writer.flush();
        file.syncAll();
        directory.finish(next);
        file.renamed(directory.file(next));
        tail.close();
        tail = file;
        tail.tryLock();
        segments.add(next);
    }

    /// Writes a snapshot record after the batch and makes both durable. All entries up to it must
    /// be durable in the engine. A snapshot beyond the last index restarts the log after it.
    public void saveSnapshot(WalSnapshot snapshot) {
        repair();
        writer.addRecord(Frame.SNAPSHOT, RecordContents.encode(snapshot));
        if (snapshot.index() > lastIndex) {
            lastIndex = snapshot.index();
            offsets.clear();
        }
        dirty = true;
        sync();
    }

    /// Replaces all entries by a snapshot and restarts the log after it. Durable on return. The
    /// next batch must contain the matching state.
    public void beginAnew(WalSnapshot snapshot) {
        repair();
        sync();
        writer.addRecord(Frame.SNAPSHOT, RecordContents.encode(snapshot));
        lastIndex = snapshot.index();
        offsets.clear();
        dirty = true;
        sync();
    }

    /// Reads all segments of a log that no process uses, and checks that [#open] would accept it.
    /// Changes nothing.
    ///
    /// @param floor index of an entry that must be in the log
    /// @param wanted selects the entries in the result; the others are not kept in memory
    /// @return the content; `earlier` has the terms of all entries
    /// @throws StoreRefusal if the log is damaged, incomplete, or in use by another process
    public static WalContents inspect(
            WalDirectory directory, long floor, Predicate<EncodedEntry> wanted) {
        List<SegmentName> segments = directory.allSegments();
        LogScan scan = new LogScan(directory, new WalPosition(Long.MAX_VALUE, 0), wanted);
        scan.read(segments);
        try (StoreFile tail = directory.open(segments.getLast(), OpenMode.READ)) {
            requireUnused(tail, tail.tryLockShared());
            return new WalContents(scan.metadata(), scan.state(), scan.wanted(), List.of(),
                    scan.snapshots(), scan.earlier(), scan.last(),
                    LogRepair.judge(scan, tail, floor));
        }
    }

    /// Like [#inspect], for a log to which another process appends. Its end is not checked, because
    /// a write in progress looks like damage.
    ///
    /// @throws StoreRefusal if the log is damaged or incomplete up to the entry `floor`
    public static WalContents inspectInUse(
            WalDirectory directory, long floor, Predicate<EncodedEntry> wanted) {
        List<SegmentName> segments = directory.allSegments();
        LogScan scan = new LogScan(directory, new WalPosition(Long.MAX_VALUE, 0), wanted);
        scan.read(segments);
        if (scan.last().index() < floor) {
            try (StoreFile tail = directory.open(segments.getLast(), OpenMode.READ)) {
                LogRepair.judge(scan, tail, floor);
            }
        }
        return new WalContents(scan.metadata(), scan.state(), scan.wanted(), List.of(),
                scan.snapshots(), scan.earlier(), scan.last(), Optional.empty());
    }

    static void requireUnused(StoreFile tail, boolean locked) {
        if (!locked) {
            throw new StoreRefusal(tail.path(), "is used by another process",
                    "stop that process, or use another --data-dir.");
        }
    }

    /// Finds the snapshot record with exactly this position. A log that starts after it no longer
    /// has one. Changes nothing, and accepts an incomplete write at the end.
    public static Optional<WalSnapshot> findSnapshot(WalDirectory directory, WalPosition at) {
        List<SegmentName> all = directory.segments();
        if (all.isEmpty() || all.getFirst().firstIndex() > at.index()) {
            return Optional.empty();
        }
        LogScan scan = new LogScan(directory, at);
        scan.read(directory.segmentsAfter(at));
        return scan.snapshots().stream()
                .filter(snapshot -> snapshot.position().equals(at)).findFirst();
    }

    /// Deletes the segments that have no entry after this index. A snapshot record at or above it
    /// must have been saved.
    public void releaseBelow(long index) {
        releaseBelow(index, 0);
    }

    /// Like [#releaseBelow(long)], but keeps the newest `spare` of these segments.
    public void releaseBelow(long index, int spare) {
        while (segments.size() > spare + 1 && segments.get(spare + 1).firstIndex() <= index) {
            directory.delete(segments.removeFirst());
        }
        offsets.dropBefore(segments.getFirst());
    }

    /// Reads entries, including those that are only buffered.
    ///
    /// @param from first index
    /// @param to index after the last entry
    /// @param maxBytes maximum total size of their data; at least one entry is returned
    /// @return consecutive entries starting at `from`; empty if the segment of that entry was
    ///     deleted
    public List<EncodedEntry> read(long from, long to, long maxBytes) {
        writer.flush();
        return new EntryReader(directory, offsets, segments.getLast(), tail)
                .read(from, Math.min(to, lastIndex + 1), maxBytes);
    }

    /// Index of the newest entry, durable or not, or of the snapshot if no entry follows it.
    public long lastIndex() {
        return lastIndex;
    }

    /// Index of the newest durable entry. Entries up to it may be acknowledged.
    public long durableIndex() {
        return durableIndex;
    }

    /// The commit index in the newest state record, durable or not.
    public long commitIndex() {
        return written.commit();
    }

    /// Content of the metadata record.
    public ByteString metadata() {
        return metadata;
    }

    /// Total size of the written parts of all segments.
    public long sizeBytes() {
        long size = writer.offset();
        for (SegmentName segment : segments.subList(0, segments.size() - 1)) {
            try (StoreFile file = directory.reopen(segment)) {
                size += file.sizeBytes();
            }
        }
        return size;
    }

    /// Closes the log without syncing it.
    @Override
    public void close() {
        tail.close();
    }
}
