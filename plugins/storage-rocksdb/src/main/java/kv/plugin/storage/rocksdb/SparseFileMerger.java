package kv.plugin.storage.rocksdb;

import java.util.List;
import org.rocksdb.LevelMetaData;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileMetaData;

/// Merges the small table files that syncs leave under a light load. The keys of new rows ascend,
/// so these files do not overlap, and RocksDB would keep each of them, and keep it open. Stateless.
final class SparseFileMerger {

    /// Number of small files that are merged into one.
    static final int FILES_PER_MERGE = 32;

    private SparseFileMerger() {
    }

    /// Merges the files with the highest keys of a level, if enough of them are small.
    static void merge(FamilyFiles files) throws RocksDBException {
        long smallBytes = files.scale().smallFileBytes();
        for (LevelMetaData level : files.db().getColumnFamilyMetaData(files.family()).levels()) {
            List<String> small = level.files().reversed().stream()
                    .takeWhile(file -> file.size() < smallBytes && !file.beingCompacted())
                    .map(SstFileMetaData::fileName).toList();
            if (level.level() > 0 && small.size() >= FILES_PER_MERGE) {
                // Merges the oldest small files, so that none is left behind the merged file.
                files.rewrite(small.subList(small.size() - FILES_PER_MERGE, small.size()),
                        level.level());
            }
        }
    }
}
