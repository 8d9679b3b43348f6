package kv.plugin.storage.rocksdb;

import java.util.ArrayList;
import java.util.List;
import org.rocksdb.RocksDBException;

/// Which table files refer to which blob files, at one moment. RocksDB's Java API has this only as
/// the text of the property `sstables` (`Version::DebugString`).
///
/// @param tables the table files by level, and then by key
/// @param blobs the blob files, oldest first
record FileMap(List<TableFile> tables, List<Blobs> blobs) {

    private static final String LEVEL = "--- level ";
    private static final String BLOBS = "blob_file_number: ";
    private static final String OLDEST_BLOBS = "] blob_file:";

    /// @param oldestBlobs number of the oldest blob file that the table file refers to; the highest
    ///     possible number if there is none
    record TableFile(long number, int level, long bytes, long oldestBlobs) {
    }

    /// The size and the garbage of a blob file. A newer file has a higher number.
    record Blobs(long number, long bytes, long garbageBytes) {

        long liveBytes() {
            return bytes - garbageBytes;
        }
    }

    static FileMap parse(String text) throws RocksDBException {
        List<TableFile> tables = new ArrayList<>();
        List<Blobs> blobs = new ArrayList<>();
        int level = 0;
        for (String line : text.lines().toList()) {
            if (line.startsWith(LEVEL)) {
                level = (int) number(line, LEVEL);
            } else if (line.startsWith(" ")) {
                tables.add(new TableFile(number(line, " "), level, number(line, ":"),
                        line.contains(OLDEST_BLOBS) ? number(line, OLDEST_BLOBS) : Long.MAX_VALUE));
            } else if (line.startsWith(BLOBS)) {
                blobs.add(new Blobs(number(line, BLOBS), number(line, " total_blob_bytes: "),
                        number(line, " garbage_blob_bytes: ")));
            } else if (!line.startsWith("--- blob files ")) {
                throw unknown(line);
            }
        }
        return new FileMap(tables, blobs);
    }

    /// The number after the first occurrence of a label.
    private static long number(String line, String label) throws RocksDBException {
        int from = line.indexOf(label) + label.length();
        int to = from;
        while (to < line.length() && Character.isDigit(line.charAt(to))) {
            to++;
        }
        if (from < label.length() || to == from) {
            throw unknown(line);
        }
        return Long.parseLong(line, from, to, 10);
    }

    private static RocksDBException unknown(String line) {
        return new RocksDBException("its list of files has an unknown line; use the version of"
                + " RocksDB that comes with kvd: " + line);
    }

    /// The number of the newest blob file that has garbage; 0 if none has.
    long newestWithGarbage() {
        return blobs.stream().filter(file -> file.garbageBytes() > 0)
                .mapToLong(Blobs::number).max().orElse(0);
    }

    /// The number of the newest blob file; 0 if there is none.
    long newest() {
        return blobs.isEmpty() ? 0 : blobs.getLast().number();
    }

    /// The tables for one cleaning step: a table that refers to the oldest blob file, and the
    /// following tables in its level that refer to blob files up to `lastBlobs`. Empty if only
    /// tables in level 0 refer to the oldest blob file.
    ///
    /// @param mostBytes the maximum total size of the tables; the first table is taken in any case
    List<TableFile> neighbours(long lastBlobs, long mostBytes) {
        List<TableFile> run = new ArrayList<>();
        long bytes = 0;
        for (TableFile table : tables) {
            if (run.isEmpty()) {
                if (table.level() == 0 || table.oldestBlobs() > blobs.getFirst().number()) {
                    continue;
                }
            } else if (table.level() != run.getFirst().level() || table.oldestBlobs() > lastBlobs
                    || bytes + table.bytes() > mostBytes) {
                break;
            }
            run.add(table);
            bytes += table.bytes();
        }
        return run;
    }
}
