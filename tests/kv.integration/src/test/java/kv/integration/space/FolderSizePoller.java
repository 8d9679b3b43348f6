package kv.integration.space;

import java.io.File;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import kv.harness.Await;

/// Measures the files of a folder again and again, while another process changes them.
final class FolderSizePoller implements AutoCloseable {

    private static final long POLL_MS = 20;

    private final Path folder;
    private final Set<String> ignoredNames;
    private final AtomicLong peakBytes = new AtomicLong();
    private volatile boolean closed;

    /// @param ignored the names of files and folders that do not count
    FolderSizePoller(Path folder, String... ignored) {
        this.folder = folder;
        this.ignoredNames = Set.of(ignored);
        Thread.startVirtualThread(() -> {
            while (!closed) {
                bytes();
                Await.pause(POLL_MS);
            }
        });
    }

    long bytes() {
        long now = bytesOf(folder.toFile());
        peakBytes.accumulateAndGet(now, Math::max);
        return now;
    }

    /// The largest size since the last call.
    long takePeakBytes() {
        bytes();
        return peakBytes.getAndSet(0);
    }

    /// A file that has vanished counts as empty.
    private long bytesOf(File file) {
        File[] children = file.listFiles((_, name) -> !ignoredNames.contains(name));
        if (children == null) {
            return file.length();
        }
        long sum = 0;
        for (File child : children) {
            sum += bytesOf(child);
        }
        return sum;
    }

    @Override
    public void close() {
        closed = true;
    }
}
