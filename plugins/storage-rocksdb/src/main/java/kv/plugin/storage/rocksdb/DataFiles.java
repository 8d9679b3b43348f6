package kv.plugin.storage.rocksdb;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import kv.api.spi.storage.StorageEngine.Progress;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.Status;

/// Lists and verifies the table files and blob files of an open database. Any thread.
///
/// @param blobFamily the only column family that has blob files
record DataFiles(RocksDB db, ColumnFamilyHandle blobFamily) {

    static boolean isTable(Path file) {
        return file.toString().endsWith(".sst");
    }

    static boolean hasRows(Path file) {
        return isTable(file) || BlobFile.isBlobFile(file);
    }

    /// The blob files, oldest first.
    List<Path> blobs() throws RocksDBException {
        return liveFiles().stream().filter(BlobFile::isBlobFile)
                .sorted(Comparator.comparingLong(DataFiles::fileNumber)).toList();
    }

    /// The number in a file's name. A newer file has a higher number.
    static long fileNumber(Path file) {
        String name = file.getFileName().toString();
        return Long.parseLong(name, 0, name.indexOf('.'), 10);
    }

    /// Finds missing and truncated blob files. RocksDB checks only the table files when it opens.
    void requireWhole() throws RocksDBException {
        for (Path file : blobs()) {
            checkUnlessReplaced(file, () -> BlobFile.requireWhole(file));
        }
    }

    /// Verifies all files, and reports the verified bytes after each file.
    void verify(Progress progress) throws RocksDBException {
        List<Path> files = liveFiles();
        long[] sizes = files.stream().mapToLong(file -> file.toFile().length()).toArray();
        long total = Arrays.stream(sizes).sum();
        long done = 0;
        for (int i = 0; i < sizes.length; i++) {
            verify(files.get(i));
            done += sizes[i];
            if (total > 0 && !progress.reached(done, total)) {
                return;
            }
        }
        if (total == 0) {
            progress.reached(1, 1);
        }
    }

    /// The message of a failure. If RocksDB reports corruption without naming a file, the blob
    /// files are verified to find the damaged one.
    String explain(RocksDBException e) {
        if (e.getStatus() == null || e.getStatus().getCode() != Status.Code.Corruption
                || e.getMessage().contains(db.getName())) {
            return e.getMessage();
        }
        try {
            for (Path file : blobs()) {
                verify(file);
            }
            return e.getMessage();
        } catch (RocksDBException found) {
            return e.getMessage()
                    + (OpenFailure.isDamage(found) ? " (" + found.getMessage() + ")" : "");
        }
    }

    static void verifyTable(Path file) throws RocksDBException {
        try (Options options = new Options(); SstFileReader reader = new SstFileReader(options)) {
            reader.open(file.toString());
            reader.verifyChecksum();
        }
    }

    private void verify(Path file) throws RocksDBException {
        checkUnlessReplaced(file, isTable(file)
                ? () -> verifyTable(file) : () -> BlobFile.verify(file, blobFamily.getID()));
    }

    /// Runs a check, and ignores its failure if a compaction has deleted the file meanwhile. That
    /// compaction has checked all rows that it kept.
    private void checkUnlessReplaced(Path file, RocksEngine.NativeCall check)
            throws RocksDBException {
        try {
            check.run();
        } catch (RocksDBException failed) {
            if (Files.exists(file) || liveFiles().contains(file)) {
                throw failed;
            }
        }
    }

    /// The table files and the blob files.
    List<Path> liveFiles() throws RocksDBException {
        String directory = db.getName();
        return db.getLiveFiles(false).files.stream().map(name -> Path.of(directory, name))
                .filter(DataFiles::hasRows).toList();
    }
}
