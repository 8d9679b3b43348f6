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
/// The list's own thread reads the files, a slice after each batch of rows. With another thread,
/// the list would go on with its single requests meanwhile.
final class FileReadAhead {

    static final long MIN_LIST_BYTES = 16L << 20;

    /// A list must be at least this part of the files.
    private static final int LIST_SHARE = 4;
    /// The files must fit into this part of the memory. The member itself needs the rest.
    private static final int MEMORY_SHARE = 3;
    /// A stop of the member waits for a slice.
    private static final long SLICE_BYTES = 128L << 20;
    private static final int BUFFER_BYTES = 512 << 10;
    /// If the files do not stay in the page cache, reading them again would only add load.
    private static final long REPEAT_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long CHECK_NS = TimeUnit.SECONDS.toNanos(1);

    private final Supplier<List<Path>> files;
    private final LongSupplier clockNs;
    private final LongSupplier memoryBytes;
    /// The lock of the instance guards this field and the next.
    private final Deque<Path> unread = new ArrayDeque<>();
    private long nextCheckNs;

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
    ///
    /// @param listBytes the size of the whole list
    void onColdBatch(long listBytes) {
        if (listBytes >= MIN_LIST_BYTES) {
            beginIfWorthwhile(listBytes);
        }
    }

    private synchronized void beginIfWorthwhile(long listBytes) {
        long nowNs = clockNs.getAsLong();
        if (!unread.isEmpty() || nowNs - nextCheckNs < 0) {
            return;
        }
        List<Path> all = files.get();
        long fileBytes = all.stream().mapToLong(file -> file.toFile().length()).sum();
        if (listBytes >= fileBytes / LIST_SHARE
                && fileBytes <= memoryBytes.getAsLong() / MEMORY_SHARE) {
            unread.addAll(all);
        }
        nextCheckNs = nowNs + (unread.isEmpty() ? CHECK_NS : REPEAT_NS);
    }

    /// Reads the next files, if a read-ahead has begun. Called after each batch.
    ///
    /// @return the number of bytes that were read
    long advance(long listBytes) {
        long readBytes = 0;
        while (listBytes >= MIN_LIST_BYTES && readBytes < SLICE_BYTES
                && nextFile() instanceof Path file) {
            readBytes += read(file);
        }
        return readBytes;
    }

    private synchronized Path nextFile() {
        return unread.poll();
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
