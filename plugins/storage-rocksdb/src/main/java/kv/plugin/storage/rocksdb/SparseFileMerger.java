package kv.plugin.storage.rocksdb;

import java.util.ArrayList;
import java.util.Collections;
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
    /// The first files of a long run are left for its last step. After a snapshot is released,
    /// RocksDB rewrites them one by one, and would block each step that includes them.
    private static final int SKIPPED_FILE_COUNT = 128;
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

    /// A run of small files, or no files if all runs together are too short. A run can be anywhere
    /// in the level, because each member has its own range of lease ids.
    ///
    /// Long runs are taken in the order of their keys. RocksDB searches for each file of a step
    /// from the start of the level, and holds its lock meanwhile: for seconds behind 50,000 files.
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
        if (runs.stream().mapToInt(List::size).sum() < minFileCount) {
            return List.of();
        }
        return runs.stream().filter(run -> run.size() >= minFileCount).findFirst()
                .orElseGet(() -> Collections.max(runs, Comparator.comparingInt(List::size)));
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

    private List<String> namesForOneStep(List<SstFileMetaData> neighbours) {
        List<String> names = new ArrayList<>();
        long bytes = 0;
        int first = neighbours.size() > MAX_FILES_PER_STEP ? SKIPPED_FILE_COUNT : 0;
        for (SstFileMetaData file : neighbours.subList(first, neighbours.size())) {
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
