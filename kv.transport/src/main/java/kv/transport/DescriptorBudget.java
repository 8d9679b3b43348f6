package kv.transport;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import kv.api.process.OpenFileLimit;

/// Tracks how many file descriptors are free for the connections of all listeners. Any thread.
///
/// Connections are counted as they come and go. All other descriptors are measured, so it does not
/// matter who has them: a storage engine, a plugin, or the program in which the server is embedded.
final class DescriptorBudget {

    /// The budget that all servers in this process share, because the limit for open files applies
    /// to the process.
    static final DescriptorBudget PROCESS = ofProcess();

    private final OpenFileLimit files;
    private final IntSupplier openDescriptorCount;
    private final AtomicInteger connectionCount = new AtomicInteger();
    private volatile int otherDescriptorCount;

    /// @param openDescriptorCount counts all open descriptors
    DescriptorBudget(OpenFileLimit files, IntSupplier openDescriptorCount) {
        this.files = files;
        this.openDescriptorCount = openDescriptorCount;
    }

    private static DescriptorBudget ofProcess() {
        OpenFileLimit files = OpenFileLimit.ofProcess();
        return new DescriptorBudget(files,
                files.limit() == Integer.MAX_VALUE ? () -> 0 : files::usedCount);
    }

    OpenFileLimit files() {
        return files;
    }

    void onConnectionOpen() {
        connectionCount.incrementAndGet();
    }

    void onConnectionClose() {
        connectionCount.decrementAndGet();
    }

    /// Measures the descriptors that are not connections. If connections come or go meanwhile, the
    /// result is too high rather than too low.
    void measureOtherDescriptors() {
        int before = connectionCount.get();
        int all = openDescriptorCount.getAsInt();
        otherDescriptorCount = all - Math.min(before, connectionCount.get());
    }

    boolean hasHeadroom() {
        return headroomCount() > 0;
    }

    /// The number of connections that can be opened before the reserve is reached.
    long headroomCount() {
        return freeCount() - files.reservedCount();
    }

    /// The number of connections to close, because the process has used up half of the reserve.
    int excessConnectionCount() {
        long free = freeCount();
        return free < files.reservedCount() / 2 ? (int) (files.reservedCount() - free) : 0;
    }

    private long freeCount() {
        return (long) files.limit() - otherDescriptorCount - connectionCount.get();
    }
}
