package kv.plugin.storage.rocksdb;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import kv.api.spi.storage.StorageEngine;
import kv.api.spi.storage.StorageOptions;

/// A directory that the engine takes for a disk of a certain size. A thread records the peak size
/// of its table and blob files.
final class WatchedDisk implements AutoCloseable {

    private static final long POLL_NS = 5_000_000;
    /// Larger files take longer to write, so their size is polled less often.
    private static final long NS_PER_BYTE = 5;

    private final Path directory;
    private final FileSizeScale scale;
    private final AtomicLong peakBytes = new AtomicLong();
    private volatile long sizeBytes = Long.MAX_VALUE;
    private volatile boolean closed;

    WatchedDisk(Path directory, FileSizeScale scale) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.scale = scale;
        Thread.ofPlatform().daemon().start(() -> {
            while (!closed) {
                peakBytes.accumulateAndGet(usedBytes(), Math::max);
                LockSupport.parkNanos(Math.max(POLL_NS, NS_PER_BYTE * scale.fileBytes()));
            }
        });
    }

    StorageEngine open() {
        RocksProvider.loadLibrary();
        return RocksProvider.open(directory,
                new StorageOptions(8 << 20, Math.max(4 << 20, 2 * scale.fileBytes()), Map.of()),
                false, new DiskHeadroom(scale, () -> sizeBytes - usedBytes()));
    }

    /// Copies the files as a crash would leave them while the engine is idle.
    WatchedDisk copyTo(Path other) throws IOException {
        for (File file : directory.toFile().listFiles()) {
            try {
                Files.copy(file.toPath(), other.resolve(file.getName()));
            } catch (NoSuchFileException e) {
                // RocksDB deletes replaced files in the background.
            }
        }
        return new WatchedDisk(other, scale);
    }

    /// Makes the disk so large that this many files fit in addition, and returns its size.
    long leaveFree(int files) {
        sizeBytes = usedBytes() + files * scale.fileBytes();
        peakBytes.set(0);
        return sizeBytes;
    }

    long usedBytes() {
        File[] files = directory.toFile().listFiles(file -> DataFiles.hasRows(file.toPath()));
        return files == null ? 0 : Arrays.stream(files).mapToLong(File::length).sum();
    }

    long peakBytes() {
        return peakBytes.get();
    }

    /// The bytes that this process has written to any file. Linux only.
    static long writtenBytes() throws IOException {
        return Files.readAllLines(Path.of("/proc/self/io")).stream()
                .filter(line -> line.startsWith("wchar: "))
                .mapToLong(line -> Long.parseLong(line.split(" ")[1])).sum();
    }

    @Override
    public void close() {
        closed = true;
    }
}
