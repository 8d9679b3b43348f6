package kv.plugin.storage.rocksdb;

import java.util.List;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.CompactionOptions;
import org.rocksdb.CompressionType;
import org.rocksdb.LevelMetaData;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileMetaData;
import org.rocksdb.Status;

/// Merges the small table files that syncs leave under a light load. The keys of new rows ascend,
/// so these files do not overlap, and RocksDB would keep each of them, and keep it open. Stateless.
final class SmallFiles {

    /// Number of small files that are merged into one.
    static final int COUNT = 32;

    private static final long SMALL_BYTES = 256 << 10;

    private SmallFiles() {
    }

    /// Merges the files with the highest keys of a level, if enough of them are small.
    static void merge(RocksDB db, ColumnFamilyHandle family) throws RocksDBException {
        for (LevelMetaData level : db.getColumnFamilyMetaData(family).levels()) {
            List<String> small = level.files().reversed().stream()
                    .takeWhile(file -> file.size() < SMALL_BYTES && !file.beingCompacted())
                    .limit(COUNT).map(SstFileMetaData::fileName).toList();
            if (level.level() > 0 && small.size() == COUNT) {
                merge(db, family, small, level.level());
            }
        }
    }

    private static void merge(RocksDB db, ColumnFamilyHandle family, List<String> files, int level)
            throws RocksDBException {
        try (CompactionOptions options = new CompactionOptions()) {
            options.setCompression(CompressionType.DISABLE_COMPRESSION_OPTION); // the family's own
            db.compactFiles(options, family, files, level, 0, null);
        } catch (RocksDBException e) {
            // These codes mean that a compaction of RocksDB has taken one of the files meanwhile.
            Status.Code code = e.getStatus() == null ? null : e.getStatus().getCode();
            if (code != Status.Code.Aborted && code != Status.Code.InvalidArgument) {
                throw e;
            }
        }
    }
}
