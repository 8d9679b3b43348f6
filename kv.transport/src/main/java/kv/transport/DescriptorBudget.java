package kv.transport;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import kv.api.process.OpenFiles;

/// Tracks how many file descriptors are free for the connections of all listeners. Any thread.
///
/// Connections are counted as they come and go. All other descriptors are measured, so it does not
/// matter who has them: a storage engine, a plugin, or the program in which the server is embedded.
final class DescriptorBudget {

    /// The budget that all servers in this process share, because the limit for open files applies
    /// to the process.
    static final DescriptorBudget PROCESS = ofProcess();

    private final OpenFiles files;
    private final IntSupplier used;
    private final AtomicInteger connections = new AtomicInteger();
    private volatile int others;

    /// @param used counts all open descriptors
    DescriptorBudget(OpenFiles files, IntSupplier used) {
        this.files = files;
        this.used = used;
    }

    private static DescriptorBudget ofProcess() {
        OpenFiles files = OpenFiles.ofProcess();
        return new DescriptorBudget(files,
                files.limit() == Integer.MAX_VALUE ? () -> 0 : files::used);
    }

    OpenFiles files() {
        return files;
    }

    void opened() {
        connections.incrementAndGet();
    }

    void closed() {
        connections.decrementAndGet();
    }

    /// Measures the descriptors that are not connections. If connections come or go meanwhile, the
    /// result is too high rather than too low.
    void measure() {
        int before = connections.get();
        int all = used.getAsInt();
        others = all - Math.min(before, connections.get());
    }

    boolean hasRoom() {
        return free() > files.reserve();
    }

    /// The number of connections to close, because the process has used up half of the reserve.
    int excess() {
        long free = free();
        return free < files.reserve() / 2 ? (int) (files.reserve() - free) : 0;
    }

    private long free() {
        return (long) files.limit() - others - connections.get();
    }
}
