package kv.store.rows;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import kv.api.spi.storage.Slice;
import kv.api.spi.storage.Table;
import kv.api.spi.storage.WriteBatch;
import kv.store.schema.BigEndian;
import kv.store.schema.MetaRows;
import kv.store.schema.RevisionKey;

/// The rows of consecutive revisions that are applied but not yet in the engine, and the changes to
/// other tables. kvd-apply writes it until it is sealed. From then on it does not change, and
/// kvd-engine commits it.
///
/// Main revisions in a batch have no gaps and sub revisions start at 0. So the position of a row is
/// the first row of its main revision plus its sub revision. If a batch continues a revision (see
/// [RevisionSplitter]), that first row is negative.
///
/// ```
/// revisions 7.0  7.1  8.0  9.0      firstMain 7, firstRow [0, 2, 3]
/// rows      0    1    2    3        chunk bytes: |key 7.0|value|key 7.1|value|key 8.0|value|…
/// ```
///
/// Rows are never moved, because readers use slices of the chunks. A reader only looks up published
/// revisions, whose rows are complete. Arrays that must grow are replaced.
public final class PendingBatch {

    private static final int FIRST_CHUNK_BYTES = 16 << 10;
    private static final int MAX_CHUNK_BYTES = 1 << 20;
    private static final int FIRST_ROWS = 64;
    /// Heap memory that a row and a [RowChange] take in addition to their bytes.
    private static final int ROW_BYTES = 24;
    private static final int CHANGE_BYTES = 64;

    private final long sequence;
    private long firstMain = Long.MAX_VALUE;
    private volatile Places places = new Places(FIRST_ROWS, FIRST_ROWS);
    private int rowCount;
    private int mainCount;
    private final List<byte[]> chunks = new ArrayList<>();
    private int chunkUsed;
    private final List<RowChange> changes = new ArrayList<>(0);
    private long sizeBytes;
    private volatile int publishedRows;
    private final Entries entries = new Entries();

    /// Creates an empty batch of changes.
    ///
    /// @param sequence number of the batch, ascending
    public PendingBatch(long sequence) {
        this.sequence = sequence;
    }

    /// The log entries whose changes the batch contains.
    private static final class Entries {
        long lastIndex;
        long lastTerm;
        long sizeBytes;
    }

    /// The positions of the rows. An object that is full is replaced by a larger copy.
    private record Places(long[] chunkAndOffset, int[] sizeAndMark, int[] firstRow,
            byte[][] chunks) {

        Places(int rows, int mains) {
            this(new long[rows], new int[rows], new int[mains], new byte[4][]);
        }
    }

    /// A change of a table other than `key`.
    ///
    /// @param value the new value; null deletes the row
    record RowChange(Table table, byte[] key, byte[] value) {

        int sizeBytes() {
            return key.length + (value == null ? 0 : value.length);
        }
    }

    /// Number of this batch; ascending.
    public long sequence() {
        return sequence;
    }

    /// Raft index of the newest entry whose changes are in this batch or in earlier batches.
    public long consistentIndex() {
        return entries.lastIndex;
    }

    /// Term of the entry at [#consistentIndex()].
    public long term() {
        return entries.lastTerm;
    }

    /// Size of all rows and changes in bytes.
    public long sizeBytes() {
        return sizeBytes;
    }

    /// Size of the log entries that this batch completes. They can be far larger than their
    /// changes, as a failed transaction is.
    public long entryBytes() {
        return entries.sizeBytes;
    }

    /// Adds to [#entryBytes()].
    public void addEntryBytes(long bytes) {
        entries.sizeBytes += bytes;
    }

    /// Heap memory that all rows and changes take. Other threads get a recent value.
    public long heldBytes() {
        return sizeBytes + (long) ROW_BYTES * rowCount + (long) CHANGE_BYTES * changes.size();
    }

    /// Number of calls of [#change].
    int changeCount() {
        return changes.size();
    }

    /// Number of changes, to all tables.
    public int operations() {
        return rowCount + changes.size();
    }

    /// Number of rows of table `key`.
    public int rowCount() {
        return rowCount;
    }

    /// The main revision of the first row; [Long#MAX_VALUE] if this batch has no rows.
    public long firstMain() {
        return firstMain;
    }

    /// Begins a log entry. Its changes follow.
    public void begin(long index, long entryTerm) {
        entries.lastIndex = index;
        entries.lastTerm = entryTerm;
    }

    /// Changes a row of another table.
    ///
    /// @param value the new value; null deletes the row
    public void change(Table table, byte[] key, byte[] value) {
        changes.add(new RowChange(table, key, value));
        sizeBytes += changes.getLast().sizeBytes();
    }

    /// Moves all changes of other tables except the first `kept` ones to another batch.
    void moveChanges(int kept, PendingBatch to) {
        List<RowChange> moved = changes.subList(kept, changes.size());
        for (RowChange change : moved) {
            to.change(change.table, change.key, change.value);
            sizeBytes -= change.sizeBytes();
        }
        moved.clear();
    }

    /// Creates the empty batch that follows this one, at the same log position.
    PendingBatch successor() {
        PendingBatch next = new PendingBatch(sequence + 1);
        next.begin(entries.lastIndex, entries.lastTerm);
        return next;
    }

    /// Adds a row: writes its key and reserves space for its value. The caller must write the value
    /// to [#chunk()] before any other call.
    ///
    /// @return offset of the reserved space
    public int reserve(long main, long sub, boolean tombstone, int valueSize) {
        int keySize = RevisionKey.size(tombstone);
        int size = keySize + valueSize;
        if (chunks.isEmpty() || chunk().length - chunkUsed < size) {
            addChunk(size);
        }
        addRow(main, sub, size << 1 | (tombstone ? 1 : 0));
        int offset = chunkUsed;
        RevisionKey.write(chunk(), offset, main, sub, tombstone);
        chunkUsed += size;
        sizeBytes += size;
        return offset + keySize;
    }

    /// The array that contains the newest row.
    public byte[] chunk() {
        return chunks.getLast();
    }

    /// Finds the value of a revision's row. May be called on any thread, but only for published
    /// revisions.
    ///
    /// @return null if the row is in an earlier part of the revision
    public Slice find(long main, long sub) {
        Places at = places;
        int row = at.firstRow[(int) (main - firstMain)] + (int) sub;
        return row < 0 ? null : value(at, row);
    }

    /// Passes the first `rows` rows to `visitor`, in order. May be called on any thread, but only
    /// for published rows.
    public void forEachRow(int rows, RowVisitor visitor) {
        Places at = places;
        for (int row = 0; row < rows; row++) {
            visitor.row(key(at, row), value(at, row));
        }
    }

    /// Marks all current rows as published.
    public void publish() {
        if (publishedRows != rowCount) {
            publishedRows = rowCount;
        }
    }

    /// Passes the rows of a range of main revisions to `visitor`, in order. May be called on any
    /// thread, but only for published revisions.
    public void forEachRow(long fromMain, long toMain, RowVisitor visitor) {
        int end = publishedRows;
        Places at = places;
        int main = (int) Math.max(0, fromMain - firstMain);
        if (main >= at.firstRow.length || main > 0 && at.firstRow[main] == 0) {
            return;
        }
        for (int row = at.firstRow[main]; row < end; row++) {
            Slice key = key(at, row);
            if (BigEndian.get(key.array(), key.offset()) > toMain) {
                break;
            }
            visitor.row(key, value(at, row));
        }
    }

    /// Receives rows of table `key`.
    public interface RowVisitor {

        /// Receives one row.
        void row(Slice key, Slice value);
    }

    /// Passes all changes to the engine, with the consistent index and term.
    void forEach(WriteBatch.Visitor visitor) {
        forEachRow(rowCount, (key, value) -> visitor.put(Table.KEY, key, value));
        for (RowChange change : changes) {
            if (change.value == null) {
                visitor.delete(change.table, Slice.of(change.key));
            } else {
                visitor.put(change.table, Slice.of(change.key), Slice.of(change.value));
            }
        }
        visitor.put(Table.META, Slice.of(MetaRows.key(MetaRows.CONSISTENT_INDEX)),
                Slice.of(MetaRows.number(entries.lastIndex)));
        visitor.put(Table.META, Slice.of(MetaRows.key(MetaRows.TERM)),
                Slice.of(MetaRows.number(entries.lastTerm)));
    }

    private static Slice key(Places at, int row) {
        return new Slice(at.chunks[chunkOf(at, row)], offsetOf(at, row), keySize(at, row));
    }

    private static Slice value(Places at, int row) {
        int keySize = keySize(at, row);
        return new Slice(at.chunks[chunkOf(at, row)], offsetOf(at, row) + keySize,
                (at.sizeAndMark[row] >>> 1) - keySize);
    }

    private static int chunkOf(Places at, int row) {
        return (int) (at.chunkAndOffset[row] >>> Integer.SIZE);
    }

    private static int offsetOf(Places at, int row) {
        return (int) at.chunkAndOffset[row];
    }

    private static int keySize(Places at, int row) {
        return RevisionKey.size((at.sizeAndMark[row] & 1) != 0);
    }

    private void addChunk(int size) {
        int usual = Math.min(FIRST_CHUNK_BYTES << Math.min(chunks.size(), 8), MAX_CHUNK_BYTES);
        byte[] chunk = new byte[Math.max(usual, size)];
        chunkUsed = 0;
        chunks.add(chunk);
        Places at = places;
        if (chunks.size() > at.chunks.length) {
            at = new Places(at.chunkAndOffset, at.sizeAndMark, at.firstRow,
                    Arrays.copyOf(at.chunks, at.chunks.length * 2));
        }
        at.chunks[chunks.size() - 1] = chunk;
        places = at;
    }

    private void addRow(long main, long sub, int sizeAndMark) {
        if (rowCount == 0) {
            firstMain = main;
        }
        Places at = placesWithRoom();
        if (sub == 0 || rowCount == 0) {
            checkConsecutive(main);
            at.firstRow[mainCount++] = rowCount - (int) sub;
        }
        at.chunkAndOffset[rowCount] =
                (long) (chunks.size() - 1) << Integer.SIZE | chunkUsed;
        at.sizeAndMark[rowCount] = sizeAndMark;
        rowCount++;
    }

    private Places placesWithRoom() {
        Places at = places;
        boolean rowsFull = rowCount == at.chunkAndOffset.length;
        boolean mainsFull = mainCount == at.firstRow.length;
        if (rowsFull || mainsFull) {
            int rows = at.chunkAndOffset.length << (rowsFull ? 1 : 0);
            int mains = at.firstRow.length << (mainsFull ? 1 : 0);
            at = new Places(Arrays.copyOf(at.chunkAndOffset, rows),
                    Arrays.copyOf(at.sizeAndMark, rows), Arrays.copyOf(at.firstRow, mains),
                    at.chunks);
            places = at;
        }
        return at;
    }

    private void checkConsecutive(long main) {
        if (main != firstMain + mainCount) {
            throw new IllegalStateException("revision " + main + " follows "
                    + (firstMain + mainCount - 1) + " in a batch");
        }
    }
}
