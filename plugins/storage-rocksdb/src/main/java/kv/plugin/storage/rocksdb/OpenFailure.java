package kv.plugin.storage.rocksdb;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.rocksdb.RocksDBException;

/// Creates error messages for a directory that cannot be opened.
final class OpenFailure {

    private OpenFailure() {
    }

    static String explain(Path directory, RocksDBException e) {
        String reason = e.getMessage();
        String lower = reason.toLowerCase(Locale.ROOT);
        // Testing for "lock" alone would not be enough: messages about damage contain "block", and
        // those about missing permissions contain the file name "LOCK".
        if (lower.contains("lock file") || lower.contains("lock hold")) {
            return "the RocksDB database in " + directory + " is in use: another process holds "
                    + directory.resolve("LOCK") + "; stop that process, then start again ("
                    + reason + ")";
        }
        if (lower.contains("column famil")) {
            return "the RocksDB database in " + directory + " has tables that this version"
                    + " does not support; start the version that wrote it (" + reason + ")";
        }
        if (lower.contains("no space") || lower.contains("permission")
                || lower.contains("read-only")) {
            return "the RocksDB database in " + directory + " cannot be written: " + reason;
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
        } catch (RocksDBException damaged) {
            return false;
        }
    }

    static String headless(Path directory) {
        return "the RocksDB database in " + directory + " has table files but no CURRENT file;"
                + " nothing was changed";
    }
}
