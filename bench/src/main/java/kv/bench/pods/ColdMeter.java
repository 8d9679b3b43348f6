package kv.bench.pods;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import kv.bench.contest.Contest;
import kv.bench.process.DiskReads;
import kv.bench.process.MappedPages;
import kv.bench.process.PageCache;
import kv.bench.process.ProcessCosts;

/// Times a piece of work with a member's files in the page cache or out of it. Used by one thread.
///
/// @param cacheBytes cold work loses the cache again after so many bytes from the disk; 0 for never
/// @param evictsMapped whether the member also loses the pages that it has mapped
record ColdMeter(Contest.Turn turn, Path data, DiskReads disk, long cacheBytes,
        boolean evictsMapped) {

    private static final long POLL_MS = 5;

    interface Work {

        void run() throws IOException, InterruptedException;
    }

    void cold(ColdTrial.Group group, Work work) throws IOException, InterruptedException {
        evictMapped();
        PageCache.evict(data);
        long bytes = bytesFromDisk();
        long reads = disk.count();
        double seconds = cacheBytes > 0 ? secondsWithSmallCache(work) : seconds(work);
        reads = disk.count() - reads;
        bytes = bytesFromDisk() - bytes;
        turn.read(group.row("TIME"), seconds);
        turn.read(group.row("READS"), reads);
        turn.read(group.row("BYTES"),
                group == ColdTrial.Group.GETS ? bytes / 1e3 / BulkClient.GETS : bytes / 1e6);
    }

    /// Must follow [#cold] with the same work, which has filled the cache unless that was limited.
    void warm(ColdTrial.Group group, Work work) throws IOException, InterruptedException {
        if (cacheBytes > 0) {
            PageCache.load(data, _ -> true);
        }
        turn.read(group.row("WARM"), seconds(work));
    }

    private void evictMapped() throws IOException {
        if (evictsMapped) {
            MappedPages.evict(data);
        }
    }

    private static double seconds(Work work) throws IOException, InterruptedException {
        long fromNs = System.nanoTime();
        work.run();
        return (System.nanoTime() - fromNs) / 1e9;
    }

    private double secondsWithSmallCache(Work work) throws IOException, InterruptedException {
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            long evictedAtBytes = disk.bytes();
            Future<Double> seconds = thread.submit(() -> seconds(work));
            thread.shutdown();
            while (!thread.awaitTermination(POLL_MS, TimeUnit.MILLISECONDS)) {
                if (disk.bytes() - evictedAtBytes >= cacheBytes) {
                    evictedAtBytes = disk.bytes();
                    evictMapped();
                    PageCache.evictUnchanged(data);
                }
            }
            return seconds.get();
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        }
    }

    /// The sum over this process and its children. Linux adds a child that has ended to its parent.
    private static long bytesFromDisk() {
        ProcessHandle self = ProcessHandle.current();
        return Stream.concat(Stream.of(self), self.children())
                .mapToLong(process -> new ProcessCosts(process.pid()).bytesFromDisk()).sum();
    }
}
