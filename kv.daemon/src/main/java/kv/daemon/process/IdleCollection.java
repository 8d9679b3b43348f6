package kv.daemon.process;

import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Lets G1 return free heap when a load has ended, such as that of deleted keys.
///
/// G1 shrinks the heap only after it has marked all objects, for which an idle server gives it no
/// reason. With `G1PeriodicGCInterval` it marks again and again, although nothing has changed. This
/// class asks for one marking after each load. Confined to its own thread, which waits for that.
public final class IdleCollection {

    /// Without this option, `System.gc()` would stop all threads until it has compacted the heap.
    private static final String CONCURRENT = "-XX:+ExplicitGCInvokesConcurrent";
    private static final long LOOK_SECONDS = 10;
    private static final int QUIET_LOOKS = 2;

    private final LongSupplier collections;
    private final Runnable shrink;
    private long seen;
    private long quietLooks;

    /// @param collections returns the number of garbage collections so far
    /// @param shrink returns when its own collections are done
    IdleCollection(LongSupplier collections, Runnable shrink) {
        this.collections = collections;
        this.shrink = shrink;
    }

    /// Starts to look at the collector, if the JVM has the options of `g1.jvm`.
    public static void watch() {
        if (ManagementFactory.getRuntimeMXBean().getInputArguments().contains(CONCURRENT)) {
            var idle = new IdleCollection(IdleCollection::collections, IdleCollection::shrink);
            Executors.newSingleThreadScheduledExecutor(
                            Thread.ofPlatform().name("kvd-heap").daemon().factory())
                    .scheduleWithFixedDelay(idle::look, 0, LOOK_SECONDS, TimeUnit.SECONDS);
        }
    }

    void look() {
        quietLooks = collections.getAsLong() == seen ? quietLooks + 1 : 0;
        if (quietLooks == QUIET_LOOKS) {
            shrink.run();
        }
        seen = collections.getAsLong();
    }

    private static long collections() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionCount).sum();
    }

    private static void shrink() {
        MemoryUsage heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage();
        if (heap.getCommitted() > heap.getInit()) {
            System.gc();
        }
    }
}
