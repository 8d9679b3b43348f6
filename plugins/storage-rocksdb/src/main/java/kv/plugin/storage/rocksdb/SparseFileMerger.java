package kv.plugin.storage.rocksdb;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.rocksdb.LevelMetaData;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileMetaData;

/// Rewrites the table files that hold little live data: small files, and files with many deletions.
///
/// Revisions and lease ids ascend, so the file of a sync often overlaps no other. RocksDB moves
/// such a file to the last level unchanged, with its deletions, and would keep it for ever.
///
/// @param minFileCount how many small files with a small neighbour a level needs for a merge
record SparseFileMerger(FamilyFiles files, int minFileCount) {

    /// The `minFileCount` in the background, where not every sync should cause a merge.
    static final int BACKGROUND_FILE_COUNT = 32;
    /// The `minFileCount` of a defragmentation.
    static final int DEFRAGMENT_FILE_COUNT = 2;

    /// Bounds the memory and the duration of a step, which cannot be cancelled.
    private static final int MAX_FILES_PER_STEP = 1024;
    private static final double MAX_DELETION_FRACTION = 0.125;

    /// What a step has done. It is `BLOCKED` if a compaction of RocksDB has taken one of its files.
    enum Outcome { NOTHING_DUE, REWRITTEN, BLOCKED }

    /// Rewrites at most about [FileSizeScale#fileBytes()].
    Outcome runStep() throws RocksDBException {
        for (LevelMetaData level : files.levelsBelow0()) {
            List<SstFileMetaData> due = smallNeighbours(level);
            if (due.isEmpty() && level.level() == FamilyFiles.LAST_LEVEL) {
                due = fileWithManyDeletions(level).stream().toList();
            }
            if (!due.isEmpty()) {
                return files.rewrite(namesForOneStep(due), level.level())
                        ? Outcome.REWRITTEN : Outcome.BLOCKED;
            }
        }
        return Outcome.NOTHING_DUE;
    }

    /// The longest run of small files, or no files if all runs together are too short. A run can be
    /// anywhere in the level, because each member has its own range of lease ids.
    private List<SstFileMetaData> smallNeighbours(LevelMetaData level) {
        List<List<SstFileMetaData>> runs = new ArrayList<>();
        runs.add(new ArrayList<>());
        for (SstFileMetaData file : level.files()) {
            if (isSmall(file) && !file.beingCompacted()) {
                runs.getLast().add(file);
            } else {
                runs.add(new ArrayList<>());
            }
        }
        runs.removeIf(run -> run.size() < 2);
        return runs.stream().mapToInt(List::size).sum() < minFileCount ? List.of()
                : runs.stream().max(Comparator.comparingInt(List::size)).orElseThrow();
    }

    /// Finds a large file whose deletions a rewrite would drop. An older snapshot would keep them.
    private Optional<SstFileMetaData> fileWithManyDeletions(LevelMetaData lastLevel)
            throws RocksDBException {
        for (SstFileMetaData file : lastLevel.files()) {
            if (!isSmall(file) && !file.beingCompacted()
                    && file.numDeletions() > MAX_DELETION_FRACTION * file.numEntries()
                    && !files.hasSnapshotBefore(file.largestSeqno())) {
                return Optional.of(file);
            }
        }
        return Optional.empty();
    }

    /// Begins at the highest keys. After a snapshot is released, RocksDB rewrites the same files
    /// one by one from the lowest keys, and would block each step there.
    private List<String> namesForOneStep(List<SstFileMetaData> neighbours) {
        List<String> names = new ArrayList<>();
        long bytes = 0;
        for (SstFileMetaData file : neighbours.reversed()) {
            if (names.size() == MAX_FILES_PER_STEP || bytes >= files.scale().fileBytes()) {
                break;
            }
            names.add(file.fileName());
            bytes += file.size();
        }
        return names;
    }

    private boolean isSmall(SstFileMetaData file) {
        return file.size() < files.scale().smallFileBytes();
    }
}
