package kv.plugin.storage.rocksdb;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import kv.api.process.ResourceShortage;
import kv.api.process.SystemErrors;
import kv.api.spi.storage.DamagedStorage;
import kv.api.spi.storage.StorageException;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/// Creates error messages for a directory that cannot be opened.
final class OpenFailure {

    private OpenFailure() {
    }

    static StorageException of(Path directory, RocksDBException e) {
        String message = explain(directory, e);
        return isDamage(e) ? new DamagedStorage(message, e) : new StorageException(message, e);
    }

    /// Whether an error says that a file is missing or not what was written. RocksDB also reports
    /// corruption if it cannot open a file that the manifest names.
    static boolean isDamage(RocksDBException e) {
        String lower = reason(e).toLowerCase(Locale.ROOT);
        if (ResourceShortage.in(e).isPresent() || isFull(e) || isLocked(lower)
                || lower.contains("input/output error")) {
            return false;
        }
        return e.getStatus() == null || switch (e.getStatus().getCode()) {
            case IOError -> lower.contains("no such file");
            case InvalidArgument -> !lower.contains("column famil");
            case Corruption, NotFound, NotSupported -> true;
            default -> false;
        };
    }

    /// The message, with the system's text in English. Only a full disk has a code of its own.
    static String reason(RocksDBException e) {
        return SystemErrors.inEnglish(String.valueOf(e.getMessage()))
                + (isFull(e) && ResourceShortage.in(e).isEmpty()
                        ? " (No space left on device)" : "");
    }

    private static boolean isFull(RocksDBException e) {
        return e.getStatus() != null && e.getStatus().getSubCode() == Status.SubCode.NoSpace;
    }

    /// Testing for "lock" alone would not be enough: messages about damage contain "block", and
    /// those about missing permissions contain the file name "LOCK".
    private static boolean isLocked(String lower) {
        return lower.contains("lock file") || lower.contains("lock hold");
    }

    static String explain(Path directory, RocksDBException e) {
        String reason = reason(e);
        String lower = reason.toLowerCase(Locale.ROOT);
        if (isLocked(lower)) {
            return "the RocksDB database in " + directory + " is in use: another process holds "
                    + directory.resolve("LOCK") + "; stop that process, then start again ("
                    + reason + ")";
        }
        if (lower.contains("column famil")) {
            return "the RocksDB database in " + directory + " has tables that this version"
                    + " does not support; start the version that wrote it (" + reason + ")";
        }
        if (!isDamage(e)) {
            return "the RocksDB database in " + directory + " cannot be opened: " + reason;
        }
        return "the RocksDB database in " + directory + " is damaged: " + reason
                + damagedTables(directory) + "; nothing was changed";
    }

    /// Finds the damaged table files, because RocksDB's message may only name the manifest.
    private static String damagedTables(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            List<String> damaged = files.filter(DataFiles::isTable)
                    .filter(file -> !readable(file))
                    .map(file -> file.getFileName().toString()).sorted().toList();
            return damaged.isEmpty() ? "" : " (damaged: " + String.join(", ", damaged) + ")";
        } catch (IOException unreadable) {
            return " (" + unreadable + ")";
        }
    }

    private static boolean readable(Path file) {
        try {
            DataFiles.verifyTable(file);
            return true;
        } catch (RocksDBException e) {
            return !isDamage(e);
        }
    }

    static String headless(Path directory) {
        return "the RocksDB database in " + directory + " has table files but no CURRENT file;"
                + " nothing was changed";
    }
}
