package kv.plugin.storage.rocksdb;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Reads the data files in order, so that a large list finds its values in the page cache. A list
/// is in the order of the keys, but the files are in that of the revisions, so each cold value
/// would take a request to the disk. Any thread.
///
/// The list's own thread reads the files, a slice after each of its parts. With another thread,
/// the list would go on with its single requests meanwhile.
final class FileReadAhead {

    private static final long MIN_LIST_BYTES = 16L << 20;
    /// A list must be at least this part of the files.
    private static final int LIST_SHARE = 4;
    /// The files must fit into this part of the memory. The member itself needs the rest.
    private static final int MEMORY_SHARE = 3;
    /// A stop of the member waits for a slice.
    private static final long SLICE_BYTES = 128L << 20;
    private static final int BUFFER_BYTES = 512 << 10;
    /// If the files do not stay in the page cache, reading them again only adds load. So the next
    /// read-ahead waits for this multiple of the time that the last one took.
    private static final int PAUSE_FACTOR = 10;
    private static final long CHECK_NS = TimeUnit.MILLISECONDS.toNanos(100);
    /// After such a pause, the list has ended or was cancelled.
    private static final long ABANDONED_NS = TimeUnit.SECONDS.toNanos(10);

    private final Supplier<List<Path>> files;
    private final LongSupplier clockNs;
    private final LongSupplier memoryBytes;
    private volatile boolean cold;
    /// The lock of the instance guards this field and the following ones.
    private final Deque<Path> unread = new ArrayDeque<>();
    private long nextCheckNs;
    private long advancedNs;

    FileReadAhead(Supplier<List<Path>> files, LongSupplier clockNs) {
        this(files, clockNs, () -> ManagementFactory.getOperatingSystemMXBean()
                instanceof OperatingSystemMXBean system ? system.getTotalMemorySize() : 0);
    }

    /// @param memoryBytes the memory of the machine or container
    FileReadAhead(Supplier<List<Path>> files, LongSupplier clockNs, LongSupplier memoryBytes) {
        this.files = files;
        this.clockNs = clockNs;
        this.memoryBytes = memoryBytes;
        nextCheckNs = clockNs.getAsLong();
    }

    /// Called when most rows of a batch have waited for the disk.
    void onColdBatch() {
        cold = true;
    }

    private synchronized void beginIfWorthwhile(long listBytes) {
        long nowNs = clockNs.getAsLong();
        if (nowNs - advancedNs > ABANDONED_NS) {
            unread.clear();
        }
        advancedNs = nowNs;
        boolean wasCold = cold;
        cold = false;
        if (!wasCold || !unread.isEmpty() || nowNs - nextCheckNs < 0) {
            return;
        }
        List<Path> all = files.get();
        long fileBytes = all.stream().mapToLong(file -> file.toFile().length()).sum();
        if (listBytes >= fileBytes / LIST_SHARE
                && fileBytes <= memoryBytes.getAsLong() / MEMORY_SHARE) {
            unread.addAll(all);
        }
        nextCheckNs = nowNs + CHECK_NS;
    }

    /// Reads the next files, if a batch was cold or a read-ahead has begun. Called after each part
    /// of a list.
    ///
    /// @return the number of bytes that were read
    long advance(long listBytes) {
        if (listBytes < MIN_LIST_BYTES) {
            return 0;
        }
        beginIfWorthwhile(listBytes);
        long readBytes = 0;
        while (readBytes < SLICE_BYTES && nextFile() instanceof Path file) {
            long startNs = clockNs.getAsLong();
            readBytes += read(file);
            onRead(clockNs.getAsLong() - startNs);
        }
        return readBytes;
    }

    private synchronized Path nextFile() {
        return unread.poll();
    }

    private synchronized void onRead(long tookNs) {
        advancedNs = clockNs.getAsLong();
        nextCheckNs += PAUSE_FACTOR * tookNs;
    }

    private static long read(Path file) {
        long readBytes = 0;
        try (FileChannel channel = FileChannel.open(file)) {
            ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
            while (channel.read(buffer.clear()) > 0) {
                readBytes += buffer.position();
            }
        } catch (IOException deleted) {
            // RocksDB reports the failure if the list needs this file.
        }
        return readBytes;
    }
}
