package kv.bench.year;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import kv.bench.contest.ServerProcess;
import kv.bench.process.FileListing;
import kv.bench.process.ProcessCosts;

/// Measures the members that never restart, and the backup. It also saves each month's lists of
/// files, threads, heap objects and metrics, whose differences show what leaks.
record ResourceSampler(YearCluster cluster, GrowthTable table) {

    /// The folder of the lists, in the directory of the run.
    static final String FOLDER = "samples";

    private static final double MB = 1 << 20;
    /// A row of a class histogram, with its bytes. Filler objects are the collector's free space.
    private static final Pattern LIVE_CLASS =
            Pattern.compile("(?m)^ *\\d+: +\\d+ +(\\d+) (?!.*jdk\\.internal\\.vm\\.Filler)");

    void sample(int month) throws IOException, InterruptedException {
        Path folder = cluster.directory().resolve(FOLDER);
        Path lists = Files.createDirectories(folder.resolve("month-" + month));
        for (ServerProcess member : cluster.steadyMembers()) {
            sampleFiles(member, lists.resolve(member.name() + "-files"));
            sampleMetrics(member, lists.resolve(member.name() + "-metrics"));
            sampleThreads(member, lists.resolve(member.name() + "-threads"));
            sampleProcess(member, lists.resolve(member.name() + "-heap"));
        }
        FileListing backup = FileListing.of(cluster.backup().directory());
        Files.write(lists.resolve("backup-files"), backup.lines());
        table.add("backup", Quantity.BACKUP_FILES, backup.count(_ -> true));
        table.add("backup", Quantity.BACKUP_MEGABYTES, backup.bytes(_ -> true) / MB);
        Files.write(folder.resolve("all.tsv"), table.sampleLines());
    }

    private void sampleFiles(ServerProcess member, Path list) throws IOException {
        FileListing files = FileListing.of(member.dataDirectory());
        Files.write(list, files.lines());
        Predicate<String> inLog = name -> name.matches("member/(wal/|mapdb.*/journal-).*");
        table.add(member.name(), Quantity.FILES, files.count(_ -> true));
        table.add(member.name(), Quantity.LOG_MEGABYTES, files.bytes(inLog) / MB);
        table.add(member.name(), Quantity.STORE_MEGABYTES, files.bytes(inLog.negate()) / MB);
    }

    private void sampleMetrics(ServerProcess member, Path list)
            throws IOException, InterruptedException {
        table.add(member.name(), Quantity.IN_USE_MEGABYTES,
                Polling.metric(member, "etcd_mvcc_db_total_size_in_use_in_bytes") / MB);
        List<String> lines = Polling.until("the metrics of " + member.name(),
                member::metricLines, found -> !found.isEmpty());
        Files.write(list, lines);
        table.add(member.name(), Quantity.METRIC_LINES, lines.size());
    }

    private void sampleThreads(ServerProcess member, Path list) throws IOException {
        List<String> names = member.costs().threadNames();
        Files.write(list, names);
        table.add(member.name(), Quantity.THREADS, names.size());
    }

    private void sampleProcess(ServerProcess member, Path histogram)
            throws IOException, InterruptedException {
        ProcessCosts process = member.costs();
        table.add(member.name(), Quantity.DESCRIPTORS, process.openFiles());
        table.add(member.name(), Quantity.SOCKETS, process.socketCount());
        table.add(member.name(), Quantity.HEAP_MEGABYTES, liveHeapBytes(process, histogram) / MB);
        table.add(member.name(), Quantity.RESIDENT_MEGABYTES, process.rssMegabytes());
    }

    /// Has the JVM collect its garbage and count the remaining objects.
    private static long liveHeapBytes(ProcessCosts process, Path histogram)
            throws IOException, InterruptedException {
        int code = new ProcessBuilder(System.getProperty("java.home") + "/bin/jcmd",
                Long.toString(process.pid()), "GC.class_histogram")
                .redirectErrorStream(true).redirectOutput(histogram.toFile()).start().waitFor();
        long bytes = LIVE_CLASS.matcher(Files.readString(histogram)).results()
                .mapToLong(row -> Long.parseLong(row.group(1))).sum();
        if (code != 0 || bytes == 0) {
            throw new IOException("jcmd has not measured the heap: see " + histogram);
        }
        return bytes;
    }
}
