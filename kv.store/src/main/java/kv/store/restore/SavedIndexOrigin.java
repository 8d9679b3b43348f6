package kv.store.restore;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageReads;
import kv.api.spi.storage.Table;
import kv.store.index.Hit;
import kv.store.index.IndexRoot;
import kv.store.schema.KeyValueCodec;
import kv.store.schema.MetaRows;
import kv.store.schema.RevisionKey;

/// The state from which a [SavedIndex] was written. It decides which engines may use the file:
/// those that have continued from this state, and still have all rows of later revisions.
///
/// @param owner names the cluster, the member and the engine's directory
/// @param appliedIndex raft index of the state's last entry
/// @param term term of that entry
/// @param revision the newest revision in the file
/// @param compactRevision the revision below which the file may lack history; -1 for none
public record SavedIndexOrigin(
        String owner, long appliedIndex, long term, long revision, long compactRevision) {

    /// The most rows that are tried to find one sample.
    private static final int MAX_ROWS_PER_SAMPLE = 4;

    /// A row that no compaction up to the revision deletes, with the checksum of key and value.
    private record Sample(byte[] row, int checksum) {
    }

    /// Writes the origin with checksums of sample rows, which distinguish this log history from
    /// another one of the same member, as after a restore. The samples are 0, 1, 2, 4, ...
    /// revisions old, because two histories differ in their newest revisions.
    ///
    /// @param rows stored rows that include the origin's revision
    /// @param tree the key index, published at the origin's revision or later
    void write(StorageReads rows, IndexRoot tree, DataOutput out) throws IOException {
        List<Sample> samples = new ArrayList<>();
        for (long age = 0; age >= 0 && age < revision; age = Math.max(1, 2 * age)) {
            int[] tried = new int[1];
            rows.scan(Table.KEY, RevisionKey.of(revision - age, 0), RevisionKey.of(revision + 1, 0),
                    (row, value) -> !(survivesCompaction(tree, row, value)
                            && samples.add(new Sample(row, checksum(value))))
                            && ++tried[0] < MAX_ROWS_PER_SAMPLE);
        }
        out.writeUTF(owner);
        for (long number : new long[] {appliedIndex, term, revision, compactRevision}) {
            out.writeLong(number);
        }
        out.writeInt(samples.size());
        for (Sample sample : samples) {
            out.writeByte(sample.row.length);
            out.write(sample.row);
            out.writeInt(sample.checksum);
        }
    }

    private boolean survivesCompaction(IndexRoot tree, byte[] row, byte[] value) {
        Hit hit = tree.find(KeyValueCodec.key(value), revision);
        return hit == null ? RevisionKey.tombstone(row) && RevisionKey.main(row) == revision
                : hit.main() == RevisionKey.main(row) && hit.sub() == RevisionKey.sub(row);
    }

    /// Reads what [#write] has written.
    ///
    /// @throws IOException if the engine may not use the file
    static SavedIndexOrigin read(DataInput in, StorageEngine engine, String owner)
            throws IOException {
        var origin = new SavedIndexOrigin(
                in.readUTF(), in.readLong(), in.readLong(), in.readLong(), in.readLong());
        require(origin.owner.equals(owner), "it belongs to another member or storage engine");
        long term = MetaRows.number(engine.get(Table.META, MetaRows.key(MetaRows.TERM)), 0);
        long compacted = compactRevision(engine);
        require(engine.lastCommit().consistentIndex() >= origin.appliedIndex && term >= origin.term
                && compacted >= origin.compactRevision, "it is newer than the stored data");
        require(!origin.isInvalidatedBy(compacted), "a compaction has passed it");
        for (int left = in.readInt(); left > 0; left--) {
            byte[] row = new byte[in.readUnsignedByte()];
            in.readFully(row);
            byte[] value = engine.get(Table.KEY, row);
            require(value != null && checksum(value) == in.readInt(), "it belongs to other data");
        }
        return origin;
    }

    /// Whether a compaction at this revision, even an unfinished one, makes the saved index
    /// useless. The compaction deletes tombstones, so the later rows no longer show which of the
    /// saved keys were deleted.
    public boolean isInvalidatedBy(long compacted) {
        return compacted > revision;
    }

    /// The revision of an engine's newest accepted compaction; -1 if there was none.
    private static long compactRevision(StorageReads rows) {
        return Math.max(metaRevision(rows, MetaRows.SCHEDULED_COMPACT_REVISION),
                finishedCompactRevision(rows));
    }

    /// The revision of the newest compaction whose rows are deleted; -1 if there was none.
    static long finishedCompactRevision(StorageReads rows) {
        return metaRevision(rows, MetaRows.FINISHED_COMPACT_REVISION);
    }

    private static long metaRevision(StorageReads rows, String name) {
        return MetaRows.revision(rows.get(Table.META, MetaRows.key(name)), -1);
    }

    static void require(boolean condition, String otherwise) throws IOException {
        if (!condition) {
            throw new IOException(otherwise);
        }
    }

    private static int checksum(byte[] value) {
        return Hit.checksum(value, 0, value.length);
    }
}
