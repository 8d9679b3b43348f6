package kv.plugin.storage.rocksdb;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kv.api.spi.storage.StorageEngine.Progress;
import org.rocksdb.LiveFileMetaData;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;

/// Verifies the checksums of RocksDB's table files. Stateless.
final class TableFiles {

    private TableFiles() {
    }

    /// Verifies the files of an open database, and reports the bytes done after each.
    static void verify(RocksDB db, Progress progress) throws RocksDBException {
        List<LiveFileMetaData> tables = db.getLiveFilesMetaData();
        long total = tables.stream().mapToLong(LiveFileMetaData::size).sum();
        long done = 0;
        for (LiveFileMetaData table : tables) {
            verifyUnlessReplaced(db, table);
            done += table.size();
            if (!progress.reached(done, total)) {
                return;
            }
        }
        if (tables.isEmpty()) {
            progress.reached(1, 1);
        }
    }

    /// A compaction may delete a file at any time. It has then checked all rows that it kept.
    private static void verifyUnlessReplaced(RocksDB db, LiveFileMetaData table)
            throws RocksDBException {
        Path file = Path.of(table.path(), table.fileName());
        try {
            verify(file);
        } catch (RocksDBException failed) {
            if (Files.exists(file) || db.getLiveFilesMetaData().stream()
                    .anyMatch(live -> live.fileName().equals(table.fileName()))) {
                throw failed;
            }
        }
    }

    static void verify(Path file) throws RocksDBException {
        try (Options options = new Options(); SstFileReader reader = new SstFileReader(options)) {
            reader.open(file.toString());
            reader.verifyChecksum();
        }
    }
}
