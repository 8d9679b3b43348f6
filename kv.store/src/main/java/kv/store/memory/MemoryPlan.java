package kv.store.memory;

import java.util.Arrays;
import java.util.Map;
import kv.api.spi.storage.StorageOptions;

/// Divides the memory of one member into shares. Immutable.
///
/// The shares of the heap add up to the heap. Shares for work in progress are capped at a size
/// beyond which they add no speed; stored data gets the rest.
///
/// Connections and streams have no share. They borrow what the data has not used. Beyond that they
/// get a fixed allowance, which relies on the shares for work in progress not all being full.
///
/// @param totalBytes the memory that the member may use, including its heap
/// @param heapBytes the member's part of the Java heap
/// @param processors the number of processors that the member may use
/// @param watcherPercent the percentage of the heap for watchers
public record MemoryPlan(long totalBytes, long heapBytes, int processors, int watcherPercent) {

    /// The default and the least of `watcherPercent`.
    public static final int DEFAULT_WATCHER_PERCENT = 2;
    /// The most of `watcherPercent`, which leaves the data more than half of its default share.
    public static final int MAX_WATCHER_PERCENT = 25;

    private static final long MB = 1 << 20;
    /// The smallest heap that runs with G1. A smaller heap has the serial collector, which compacts
    /// in place and so needs less headroom.
    private static final long MIN_G1_HEAP_BYTES = 512 * MB;
    /// Each thread of a pool has buffers, a stack and a malloc arena, so a pool gets at most one
    /// thread for this much memory.
    private static final long BYTES_PER_THREAD = 128 * MB;
    /// Below this memory, the launcher gives the heap less than half of the memory.
    private static final long MIN_ADVISED_MB = 320;
    /// The system property in which `bin/kvd` passes the memory that it has found for the process.
    private static final String MEGABYTES_PROPERTY = "kvd.memory.megabytes";
    /// The system property with the heap that `bin/kvd` has added for connections.
    private static final String SPARE_MEGABYTES_PROPERTY = "kvd.heap.spare.megabytes";

    /// Creates a plan with the default share for watchers.
    public MemoryPlan(long totalBytes, long heapBytes, int processors) {
        this(totalBytes, heapBytes, processors, DEFAULT_WATCHER_PERCENT);
    }

    /// The plan for a member that has this JVM to itself. Without the launcher, it takes as much
    /// memory outside the heap as inside. It never takes more than the machine has.
    public static MemoryPlan ofProcess() {
        Runtime runtime = Runtime.getRuntime();
        long heap = plannableHeapBytes();
        long total = Long.getLong(MEGABYTES_PROPERTY, 2 * heap / MB) * MB;
        return withHeapCapped(Math.min(total, MachineMemory.TOTAL_BYTES), heap,
                runtime.availableProcessors());
    }

    /// Java's maximum heap, without the spare part that belongs to no share.
    public static long plannableHeapBytes() {
        return Runtime.getRuntime().maxMemory() - Long.getLong(SPARE_MEGABYTES_PROPERTY, 0) * MB;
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
                heapBytes <= limitBytes / 4 * 3 ? heapBytes : limitBytes / 2, processors,
                watcherPercent);
    }

    /// Returns the plan with another share for watchers, at the expense of the data.
    public MemoryPlan withWatcherPercent(int percent) {
        return new MemoryPlan(totalBytes, heapBytes, processors, percent);
    }

    /// How much the share for watchers has taken from the default share for data.
    public long extraWatcherBytes() {
        return percentOfHeap(watcherPercent - DEFAULT_WATCHER_PERCENT, Long.MAX_VALUE);
    }

    /// The heap for the connections of clients while this much of the share for data is free.
    public long connectionBytes(long freeDataBytes) {
        return percentOfHeap(10, Long.MAX_VALUE) + Math.max(0, freeDataBytes) / 4 * 3;
    }

    /// The heap for the streams of clients while this much of the share for data is free.
    public long streamBytes(long freeDataBytes) {
        return percentOfHeap(2, Long.MAX_VALUE) + Math.max(0, freeDataBytes) / 4;
    }

    /// How much of the share for data must be free, so that [#connectionBytes] and [#streamBytes]
    /// cover this usage. Assumes that one connection, such as a proxy's, has all streams; a single
    /// connection gets only a third of the memory for streams.
    public long borrowedDataBytes(long usedConnectionBytes, long usedStreamBytes) {
        long forConnections = (usedConnectionBytes - connectionBytes(0)) / 3 * 4;
        long forStreams = (3 * usedStreamBytes - streamBytes(0)) * 4;
        return Math.max(0, Math.max(forConnections, forStreams));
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
            case WATCHERS -> percentOfHeap(watcherPercent, Long.MAX_VALUE);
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
            // Java limits all direct buffers together to the size of the heap.
            case VALUE_CACHE -> percentOfOffHeap(10, 16 * MB + Math.min(heapBytes / 8, 256 * MB));
            case ENGINE_CACHE -> percentOfOffHeap(25, 8192 * MB);
            case ENGINE_WRITES -> percentOfOffHeap(25, 32 * MB);
            case RUNTIME -> 76 * MB + heapBytes / 20 + threadCount() * 2 * MB;
        };
    }

    /// The memory to advise, so that the launcher gives a member at least this heap.
    public static long memoryMbForHeap(long heapMb) {
        return Math.max(MIN_ADVISED_MB, 2 * heapMb);
    }

    /// The heap size, rounded up, at which the share for data has at least `dataBytes`.
    public static long heapBytesForData(long dataBytes, int watcherPercent) {
        long heap = 64 * MB;
        while (heap < Long.MAX_VALUE / 4 && new MemoryPlan(2 * heap, heap, 1, watcherPercent)
                .bytes(MemoryShare.DATA) < dataBytes) {
            heap += Long.highestOneBit(heap) / 4;
        }
        return heap;
    }

    /// The number of event loops of a member. Each loop with watchers looks at every write, and
    /// scans the history for its own watchers, so their number has a limit on any machine.
    public int eventLoopCount(int maxEventLoops) {
        return Math.min(threadCount(), maxEventLoops);
    }

    /// The most threads of a pool: one for each processor, as far as the memory allows.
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
