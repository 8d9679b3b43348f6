package kv.bench.pods;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.NoSuchElementException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import kv.bench.process.FileListing;
import kv.bench.process.ProcessCosts;

/// Records the peak memory of any child process and the peak disk space of any member, on a thread
/// of its own. It also prints both from time to time, as the progress of long steps. Thread-safe.
final class PeakMonitor implements AutoCloseable {

    private static final double MB = 1 << 20;
    private static final int SAMPLE_INTERVAL_SECONDS = 2;
    private static final int SAMPLES_PER_LINE = 15;

    private final Path directory;
    private final List<String> memberNames;
    private final Consumer<String> progress;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private long sampleCount;
    private volatile double memoryMegabytes;
    private volatile double diskMegabytes;

    /// @param directory has a folder for each member
    PeakMonitor(Path directory, List<String> memberNames, Consumer<String> progress) {
        this.directory = directory;
        this.memberNames = memberNames;
        this.progress = progress;
        timer.scheduleAtFixedRate(
                this::sample, SAMPLE_INTERVAL_SECONDS, SAMPLE_INTERVAL_SECONDS, TimeUnit.SECONDS);
    }

    double memoryMegabytes() {
        return memoryMegabytes;
    }

    double diskMegabytes() {
        return diskMegabytes;
    }

    private void sample() {
        ProcessHandle.current().children().forEach(this::sampleMemory);
        FileListing files = FileListing.of(directory);
        List<Long> sizes = memberNames.stream().map(member ->
                Math.round(files.bytes(name -> name.startsWith(member + "/data")) / MB)).toList();
        diskMegabytes = Math.max(diskMegabytes, Collections.max(sizes));
        if (++sampleCount % SAMPLES_PER_LINE == 0) {
            progress.accept(String.format(Locale.ROOT,
                    "    %,d s: peak memory %,.0f MB; disk %,.0f MB, of which the members have %s",
                    sampleCount * SAMPLE_INTERVAL_SECONDS, memoryMegabytes,
                    files.bytes(_ -> true) / MB, sizes));
        }
    }

    private void sampleMemory(ProcessHandle child) {
        try {
            memoryMegabytes =
                    Math.max(memoryMegabytes, new ProcessCosts(child.pid()).peakMegabytes());
        } catch (UncheckedIOException | NoSuchElementException ended) {
            // The process has just ended.
        }
    }

    @Override
    public void close() {
        timer.close();
    }
}
