package kv.store.memory;

import java.util.Arrays;

/// Divides the memory of one member into shares. Immutable.
///
/// The shares of the heap add up to the heap. Those for work in progress stop growing at a size
/// beyond which they bring no speed; stored data gets the rest.
///
/// @param totalBytes the memory that the member may use, including its heap
/// @param heapBytes its part of the Java heap
/// @param processors the processors that it may use
public record MemoryPlan(long totalBytes, long heapBytes, int processors) {

    private static final long MB = 1 << 20;
    /// Each thread of a pool has buffers, a stack and a malloc arena, so a pool gets at most one
    /// thread for this much memory.
    private static final long BYTES_PER_THREAD = 128 * MB;

    /// The plan for a member that has this JVM to itself, with as much memory outside the heap as
    /// inside.
    public static MemoryPlan ofProcess() {
        Runtime runtime = Runtime.getRuntime();
        return new MemoryPlan(
                2 * runtime.maxMemory(), runtime.maxMemory(), runtime.availableProcessors());
    }

    /// The size of a share.
    public long bytes(Share share) {
        return switch (share) {
            case DATA -> heapBytes - Arrays.stream(Share.values())
                    .filter(other -> other.inHeap() && other != Share.DATA)
                    .mapToLong(this::bytes).sum();
            case WATCHERS -> ofHeap(3, Long.MAX_VALUE);
            case BATCHES -> ofHeap(5, 64 * MB);
            case LOG -> ofHeap(4, 256 * MB);
            case PROPOSALS -> ofHeap(4, 256 * MB);
            case REQUESTS -> ofHeap(6, 512 * MB);
            case RESPONSES -> ofHeap(10, Long.MAX_VALUE);
            case EVENTS -> ofHeap(6, 2048 * MB);
            case RECOVERY -> ofHeap(2, 512 * MB);
            case COLLECTOR -> ofHeap(18, Long.MAX_VALUE);
            case BUFFERS -> ofRest(40, 1024 * MB);
            case VALUE_CACHE -> ofRest(10, 16 * MB);
            case ENGINE_CACHE -> ofRest(25, 32 * MB);
            case ENGINE_WRITES -> ofRest(25, 16 * MB);
            case RUNTIME -> 56 * MB + heapBytes / 20 + threads() * 2 * MB;
        };
    }

    /// The number of event loops, and the most threads of any other pool.
    public int threads() {
        return Math.clamp(totalBytes / BYTES_PER_THREAD, 1, processors);
    }

    private long ofHeap(int percent, long maxBytes) {
        return Math.min(heapBytes / 100 * percent, maxBytes);
    }

    /// A part of what heap and runtime leave of nine tenths of the memory.
    private long ofRest(int percent, long maxBytes) {
        long rest = totalBytes / 10 * 9 - heapBytes - bytes(Share.RUNTIME);
        return Math.min(Math.max(rest, 32 * MB) / 100 * percent, maxBytes);
    }
}
