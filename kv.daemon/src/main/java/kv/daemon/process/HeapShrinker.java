package kv.daemon.process;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/// Makes G1 return free heap to the operating system. Confined to its own thread, which waits for
/// the collections that it triggers.
///
/// G1 shrinks the heap only after it has marked all objects. This class asks for a marking
///
/// - once after each load, because an idle server gives G1 no reason for one. With
///   `G1PeriodicGCInterval` it would mark again and again, although nothing has changed;
/// - while the heap is mostly unused. On a busy machine pauses take longer, so G1 adds regions that
///   the young generation may not use, and marks only when garbage has filled them.
public final class HeapShrinker {

    /// Without this option, `System.gc()` would stop all threads until it has compacted the heap.
    private static final String CONCURRENT_GC_OPTION = "-XX:+ExplicitGCInvokesConcurrent";
    private static final long POLL_INTERVAL_SECONDS = 10;
    private static final int IDLE_POLLS_BEFORE_SHRINK = 2;
    /// Limits how often a busy heap is shrunk, because a heavy load makes it grow again.
    private static final int POLLS_BETWEEN_SHRINKS = 6;
    /// The maximum size of the young generation, plus space for its survivors.
    private static final long YOUNG_BYTES = 80L << 20;
    private static final String OLD_POOL = "G1 Old Gen";

    private final LongSupplier collectionCount;
    private final BooleanSupplier oversized;
    private final Runnable shrink;
    private long lastCollectionCount;
    private long idlePollCount;
    private long pollsSinceShrink;

    /// @param collectionCount returns the number of garbage collections so far
    /// @param oversized tells whether the heap is mostly unused
    /// @param shrink triggers a collection, and returns when that has finished
    HeapShrinker(LongSupplier collectionCount, BooleanSupplier oversized, Runnable shrink) {
        this.collectionCount = collectionCount;
        this.oversized = oversized;
        this.shrink = shrink;
    }

    /// Starts polling the garbage collector, if the JVM has the options of `g1.jvm`.
    public static void start() {
        if (ManagementFactory.getRuntimeMXBean().getInputArguments()
                .contains(CONCURRENT_GC_OPTION)) {
            var shrinker = new HeapShrinker(HeapShrinker::totalCollectionCount,
                    HeapShrinker::isHeapOversized, HeapShrinker::shrink);
            Executors.newSingleThreadScheduledExecutor(
                            Thread.ofPlatform().name("kvd-heap").daemon().factory())
                    .scheduleWithFixedDelay(shrinker::poll, 0, POLL_INTERVAL_SECONDS,
                            TimeUnit.SECONDS);
        }
    }

    void poll() {
        idlePollCount = collectionCount.getAsLong() == lastCollectionCount ? idlePollCount + 1 : 0;
        pollsSinceShrink++;
        if (idlePollCount == IDLE_POLLS_BEFORE_SHRINK || idlePollCount == 0
                && pollsSinceShrink >= POLLS_BETWEEN_SHRINKS && oversized.getAsBoolean()) {
            shrink.run();
            pollsSinceShrink = 0;
        }
        lastCollectionCount = collectionCount.getAsLong();
    }

    private static long totalCollectionCount() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionCount).sum();
    }

    private static boolean isHeapOversized() {
        long oldBytes = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getName().equals(OLD_POOL))
                .mapToLong(pool -> pool.getUsage().getUsed()).sum();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getCommitted()
                > 2 * oldBytes + YOUNG_BYTES;
    }

    private static void shrink() {
        MemoryUsage heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
        if (heap.getCommitted() > heap.getInit()) {
            System.gc();
        }
    }
}
