package kv.plugin.storage.rocksdb;

import java.util.List;
import java.util.Map;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactionOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.LevelMetaData;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileMetaData;
import org.rocksdb.Status;
import org.rocksdb.TableProperties;

/// Measures and rewrites the files of one column family. That of the table `key` has nearly all
/// data and the only blob files. Any thread.
record FamilyFiles(RocksDB db, ColumnFamilyHandle family, FileSizeScale scale) {

    static final int LAST_LEVEL = 6;

    long tableBytes() throws RocksDBException {
        return property("live-sst-files-size");
    }

    long blobBytes() throws RocksDBException {
        return property("live-blob-file-size");
    }

    /// The bytes of deleted values in blob files.
    long garbageBytes() throws RocksDBException {
        return property("live-blob-file-garbage-size");
    }

    /// The bytes of live values in blob files. The garbage is read first: if a compaction ends
    /// between the two reads, the result is then too small rather than too large, which could raise
    /// an alarm.
    long liveBlobBytes() throws RocksDBException {
        long garbage = garbageBytes();
        return Math.max(0, blobBytes() - garbage);
    }

    /// Rows of `key` are never overwritten, so the tables of all levels count. RocksDB's own
    /// estimate leaves out each file that overlaps a lower one, with its new rows.
    long inUseBytes() throws RocksDBException {
        return tableBytes() + liveBlobBytes();
    }

    /// The bytes of replaced blob files that running scans keep on the disk.
    long pinnedBlobBytes() throws RocksDBException {
        return property("total-blob-file-size") - blobBytes();
    }

    boolean hasSnapshots() throws RocksDBException {
        return property("num-snapshots") > 0;
    }

    boolean hasSnapshotBefore(long sequence) throws RocksDBException {
        return hasSnapshots() && property("oldest-snapshot-sequence") < sequence;
    }

    /// Makes RocksDB remove the deleted rows that a snapshot has kept in the last level. RocksDB
    /// checks for such rows only when a snapshot is released. So it forgets them in a restart, and
    /// misses those of a merge that ends after the release. The check makes it rewrite files
    /// without deletions too, so it is triggered only if the last level has deletions.
    void dropKeptRows() throws RocksDBException {
        Map<String, TableProperties> tables = db.getPropertiesOfAllTables(family);
        if (db.getColumnFamilyMetaData(family).levels().get(LAST_LEVEL).files().stream()
                .map(file -> tables.get(file.path() + file.fileName()))
                .anyMatch(table -> table != null && table.getNumDeletions() > 0)) {
            db.releaseSnapshot(db.getSnapshot());
        }
    }

    /// Whether flushed files are merged into a level above the last, where deletions can wait.
    boolean hasUpperLevel() throws RocksDBException {
        return property("base-level") < LAST_LEVEL;
    }

    /// The number of files in level 0: flushed, but not yet merged into a lower level.
    int level0FileCount() throws RocksDBException {
        return Integer.parseInt(db.getProperty(family, "rocksdb.num-files-at-level0"));
    }

    /// Whether RocksDB has automatic compactions pending or running.
    boolean hasPendingCompaction() throws RocksDBException {
        return property("compaction-pending") + property("num-running-compactions") > 0;
    }

    /// The levels in which the files are sorted by key, and do not overlap.
    List<LevelMetaData> levelsBelow0() {
        return db.getColumnFamilyMetaData(family).levels().subList(1, LAST_LEVEL + 1);
    }

    boolean isCompacting() {
        return db.getColumnFamilyMetaData(family).levels().stream()
                .flatMap(level -> level.files().stream()).anyMatch(SstFileMetaData::beingCompacted);
    }

    BlobReferences blobReferences() throws RocksDBException {
        return BlobReferences.parse(db.getProperty(family, "rocksdb.sstables"));
    }

    /// Rewrites neighbouring table files within their level, on this thread. Does nothing if a
    /// compaction of RocksDB has taken one of them meanwhile.
    ///
    /// @return whether they were rewritten
    boolean rewrite(List<String> names, int level) throws RocksDBException {
        try (CompactionOptions options = new CompactionOptions()) {
            options.setCompression(CompressionType.DISABLE_COMPRESSION_OPTION) // the family's own
                    .setOutputFileSizeLimit(scale.fileBytes());
            db.compactFiles(options, family, names, level, 0, null);
            return true;
        } catch (RocksDBException e) {
            Status.Code code = e.getStatus() == null ? null : e.getStatus().getCode();
            if (code != Status.Code.Aborted && code != Status.Code.InvalidArgument) {
                throw e;
            }
            return false;
        }
    }

    long property(String name) throws RocksDBException {
        return db.getLongProperty(family, "rocksdb." + name);
    }
}
