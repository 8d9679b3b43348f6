package kv.bench.mixed;

import java.io.File;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kv.bench.pods.QuarterPeaks;
import kv.bench.process.ProcessCosts;

/// The highest use of disk, memory and open files in each quarter of a run. Used by one thread.
final class GrowthTable {

    private static final double MB = 1 << 20;
    // Tolerated growth of each quantity. Disk, memory and open files rise and fall in steps, such
    // as a log segment or a snapshot, so a peak may be one step higher by chance.
    private static final int LOG_TOLERANCE_MB = 64;
    private static final int BACKUP_TOLERANCE_MB = 64;
    private static final int STORE_TOLERANCE_MB = 16;
    private static final int RSS_TOLERANCE_MB = 32;
    private static final int OPEN_FILES_TOLERANCE = 32;

    /// The size that the write-ahead log reaches by design, on a slow machine only late in a run:
    /// 512 MB for the backup, and 256 MB of entries that are not released yet.
    private static final int FULL_LOG_MB = 768;
    private static final String LOG_NAME_SUFFIX = " log, MB";

    private final Map<String, QuarterPeaks> rows = new LinkedHashMap<>();

    /// @param data the member's data directory
    void sampleMember(int quarter, String name, Path data, ProcessCosts process) {
        File log = data.resolve("member/wal").toFile();
        add(name + " store, MB", STORE_TOLERANCE_MB, quarter, totalBytes(data.toFile(), log) / MB);
        add(name + LOG_NAME_SUFFIX, LOG_TOLERANCE_MB, quarter, totalBytes(log, null) / MB);
        add(name + " resident, MB", RSS_TOLERANCE_MB, quarter, process.rssMegabytes());
        add(name + " open files", OPEN_FILES_TOLERANCE, quarter, process.openFiles());
    }

    void sampleBackup(int quarter, Path backup) {
        add("backup, MB", BACKUP_TOLERANCE_MB, quarter, totalBytes(backup.toFile(), null) / MB);
    }

    private void add(String name, double slack, int quarter, double value) {
        rows.computeIfAbsent(name, _ -> new QuarterPeaks(slack)).add(quarter, value);
    }

    /// The names of the quantities that have not levelled off.
    List<String> growingQuantities() {
        return rows.keySet().stream().filter(name -> !rows.get(name).levelsOff())
                .filter(name -> !name.endsWith(LOG_NAME_SUFFIX)
                        || rows.get(name).lastPeak() > FULL_LOG_MB)
                .toList();
    }

    void print(PrintWriter out) {
        out.println("the highest value of each quarter:");
        rows.forEach((name, quarters) -> out.printf("  %-18s %s%n", name, quarters));
    }

    /// Returns the size of a file or directory tree, without `excluded`. A file that is deleted
    /// meanwhile counts as empty.
    private static long totalBytes(File file, File excluded) {
        File[] children = file.listFiles(child -> !child.equals(excluded));
        return children == null ? file.length()
                : Arrays.stream(children).mapToLong(child -> totalBytes(child, excluded)).sum();
    }
}
