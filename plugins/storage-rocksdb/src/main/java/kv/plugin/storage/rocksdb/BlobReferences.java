package kv.plugin.storage.rocksdb;

import java.util.ArrayList;
import java.util.List;
import org.rocksdb.RocksDBException;

/// Which table files refer to which blob files, at one moment. RocksDB's Java API has this only as
/// the text of the property `sstables` (`Version::DebugString`).
///
/// @param tables the table files by level, and then by key
/// @param blobs the blob files, oldest first
record BlobReferences(List<TableFile> tables, List<BlobFileSize> blobs) {

    private static final String LEVEL_LABEL = "--- level ";
    private static final String BLOB_FILE_LABEL = "blob_file_number: ";
    private static final String OLDEST_BLOB_LABEL = "] blob_file:";

    /// @param oldestBlobNumber number of the oldest blob file that the table file refers to; the
    ///     highest possible number if there is none
    record TableFile(long number, int level, long bytes, long oldestBlobNumber) {
    }

    /// The size and the garbage of a blob file. A newer file has a higher number.
    record BlobFileSize(long number, long bytes, long garbageBytes) {

        long liveBytes() {
            return bytes - garbageBytes;
        }
    }

    static BlobReferences parse(String text) throws RocksDBException {
        List<TableFile> tables = new ArrayList<>();
        List<BlobFileSize> blobs = new ArrayList<>();
        int level = 0;
        for (String line : text.lines().toList()) {
            if (line.startsWith(LEVEL_LABEL)) {
                level = (int) number(line, LEVEL_LABEL);
            } else if (line.startsWith(" ")) {
                tables.add(new TableFile(number(line, " "), level, number(line, ":"),
                        line.contains(OLDEST_BLOB_LABEL)
                                ? number(line, OLDEST_BLOB_LABEL) : Long.MAX_VALUE));
            } else if (line.startsWith(BLOB_FILE_LABEL)) {
                blobs.add(new BlobFileSize(number(line, BLOB_FILE_LABEL),
                        number(line, " total_blob_bytes: "),
                        number(line, " garbage_blob_bytes: ")));
            } else if (!line.startsWith("--- blob files ")) {
                throw unknownLine(line);
            }
        }
        return new BlobReferences(tables, blobs);
    }

    /// The number after the first occurrence of a label.
    private static long number(String line, String label) throws RocksDBException {
        int from = line.indexOf(label) + label.length();
        int to = from;
        while (to < line.length() && Character.isDigit(line.charAt(to))) {
            to++;
        }
        if (from < label.length() || to == from) {
            throw unknownLine(line);
        }
        return Long.parseLong(line, from, to, 10);
    }

    private static RocksDBException unknownLine(String line) {
        return new RocksDBException("its list of files has an unknown line; use the version of"
                + " RocksDB that comes with kvd: " + line);
    }

    /// The number of the newest blob file that has garbage; 0 if none has.
    long newestWithGarbage() {
        return blobs.stream().filter(file -> file.garbageBytes() > 0)
                .mapToLong(BlobFileSize::number).max().orElse(0);
    }

    /// The number of the newest blob file; 0 if there is none.
    long newestBlobNumber() {
        return blobs.isEmpty() ? 0 : blobs.getLast().number();
    }

    /// The tables for one cleaning step: a table that refers to the oldest blob file, and the
    /// following tables in its level that refer to blob files up to `lastBlobs`. Empty if only
    /// tables in level 0 refer to the oldest blob file.
    ///
    /// @param mostBytes the maximum total size of the tables; the first table is taken in any case
    List<TableFile> tablesToRewrite(long lastBlobs, long mostBytes) {
        List<TableFile> run = new ArrayList<>();
        long bytes = 0;
        for (TableFile table : tables) {
            if (run.isEmpty()) {
                if (table.level() == 0 || table.oldestBlobNumber() > blobs.getFirst().number()) {
                    continue;
                }
            } else if (table.level() != run.getFirst().level()
                    || table.oldestBlobNumber() > lastBlobs || bytes + table.bytes() > mostBytes) {
                break;
            }
            run.add(table);
            bytes += table.bytes();
        }
        return run;
    }
}
