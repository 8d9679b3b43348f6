package kv.store.memory;

import java.util.Arrays;
import java.util.Map;
import kv.api.spi.storage.StorageOptions;

/// Divides the memory of one member into shares. Immutable.
///
/// The shares of the heap add up to the heap. Shares for work in progress are capped at a size
/// beyond which they add no speed; stored data gets the rest.
///
/// @param totalBytes the memory that the member may use, including its heap
/// @param heapBytes the member's part of the Java heap
/// @param processors the number of processors that the member may use
public record MemoryPlan(long totalBytes, long heapBytes, int processors) {

    private static final long MB = 1 << 20;
    /// The smallest heap that runs with G1. A smaller heap has the serial collector, which compacts
    /// in place and so needs less headroom.
    private static final long MIN_G1_HEAP_BYTES = 512 * MB;
    /// Each thread of a pool has buffers, a stack and a malloc arena, so a pool gets at most one
    /// thread for this much memory.
    private static final long BYTES_PER_THREAD = 128 * MB;
    /// The system property in which `bin/kvd` passes the memory that it has found for the process.
    private static final String MEGABYTES_PROPERTY = "kvd.memory.megabytes";

    /// The plan for a member that has this JVM to itself. Without the launcher, it takes as much
    /// memory outside the heap as inside. It never takes more than the machine has.
    public static MemoryPlan ofProcess() {
        Runtime runtime = Runtime.getRuntime();
        long heap = runtime.maxMemory();
        long total = Long.getLong(MEGABYTES_PROPERTY, 2 * heap / MB) * MB;
        return withHeapCapped(Math.min(total, MachineMemory.TOTAL_BYTES), heap,
                runtime.availableProcessors());
    }

    /// Creates a plan whose heap is at most three quarters of the total, because Java's maximum
    /// heap may be larger than fits.
    static MemoryPlan withHeapCapped(long totalBytes, long heapBytes, int processors) {
        return new MemoryPlan(totalBytes, Math.min(heapBytes, totalBytes / 4 * 3), processors);
    }

    /// Returns the plan for a member that is limited to `limitBytes`. The heap stays the same if it
    /// takes at most three quarters of the limit, and otherwise becomes half of the limit.
    public MemoryPlan limitedTo(long limitBytes) {
        if (limitBytes >= totalBytes) {
            return this;
        }
        return new MemoryPlan(limitBytes,
                heapBytes <= limitBytes / 4 * 3 ? heapBytes : limitBytes / 2, processors);
    }

    /// The options of the storage engine.
    ///
    /// @param settings from `--storage-option`; they may replace the sizes
    public StorageOptions engineOptions(Map<String, String> settings) {
        // Halved: while the disk is slow, an engine holds two more memtables that await flushing.
        return new StorageOptions(
                bytes(MemoryShare.ENGINE_CACHE), bytes(MemoryShare.ENGINE_WRITES) / 2, settings);
    }

    /// The size of a share.
    public long bytes(MemoryShare share) {
        return switch (share) {
            case DATA -> heapBytes - Arrays.stream(MemoryShare.values())
                    .filter(other -> other.inHeap() && other != MemoryShare.DATA)
                    .mapToLong(this::bytes).sum();
            case WATCHERS -> percentOfHeap(2, Long.MAX_VALUE);
            case BATCHES -> percentOfHeap(4, 64 * MB);
            case LOG -> percentOfHeap(3, 256 * MB);
            case PROPOSALS -> percentOfHeap(4, 256 * MB);
            case REQUESTS -> percentOfHeap(5, 512 * MB);
            case UNREAD -> percentOfHeap(3, 512 * MB);
            case RESPONSES -> percentOfHeap(7, Long.MAX_VALUE);
            case EVENTS -> percentOfHeap(4, 2048 * MB);
            case RECOVERY -> percentOfHeap(2, 512 * MB);
            case COLLECTOR ->
                    percentOfHeap(heapBytes < MIN_G1_HEAP_BYTES ? 11 : 15, Long.MAX_VALUE);
            case BUFFERS -> percentOfOffHeap(40, 1024 * MB);
            case VALUE_CACHE -> percentOfOffHeap(10, 16 * MB);
            case ENGINE_CACHE -> percentOfOffHeap(25, 8192 * MB);
            case ENGINE_WRITES -> percentOfOffHeap(25, 32 * MB);
            case RUNTIME -> 76 * MB + heapBytes / 20 + threadCount() * 2 * MB;
        };
    }

    /// The heap size, rounded up, at which the share for data has at least `dataBytes`.
    public static long heapBytesForData(long dataBytes) {
        long heap = 64 * MB;
        while (heap < Long.MAX_VALUE / 4
                && new MemoryPlan(2 * heap, heap, 1).bytes(MemoryShare.DATA) < dataBytes) {
            heap += Long.highestOneBit(heap) / 4;
        }
        return heap;
    }

    /// The number of event loops, and the most threads of any other pool.
    public int threadCount() {
        return Math.clamp(totalBytes / BYTES_PER_THREAD, 1, processors);
    }

    private long percentOfHeap(int percent, long maxBytes) {
        return Math.min(heapBytes / 100 * percent, maxBytes);
    }

    /// A capped percentage of the off-heap memory: nine tenths of the total, minus the heap and the
    /// runtime's share.
    private long percentOfOffHeap(int percent, long maxBytes) {
        long rest = totalBytes / 10 * 9 - heapBytes - bytes(MemoryShare.RUNTIME);
        return Math.min(Math.max(rest, 32 * MB) / 100 * percent, maxBytes);
    }
}
