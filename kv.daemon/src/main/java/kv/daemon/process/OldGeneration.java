package kv.daemon.process;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryNotificationInfo;
import java.lang.management.MemoryPoolMXBean;
import java.util.Optional;
import javax.management.NotificationEmitter;

/// Triggers full garbage collections before the heap reaches its maximum size.
///
/// The serial collector has the lowest overhead, but it collects the old generation only when the
/// heap cannot grow any further. Dead objects there would stay in memory until the heap takes half
/// of the machine. This class therefore triggers a full collection when the old generation has
/// grown by half of its live size. The pause depends on the amount of live data. Collections are
/// rare, because few objects die in the old generation. Other collectors need no such help.
///
/// After [#watch()], only the JVM's notification thread runs this code.
public final class OldGeneration {

    private static final String POOL_OF_SERIAL = "Tenured Gen";
    private static final long MIN_ROOM_BYTES = 64L << 20;

    private final MemoryPoolMXBean pool;

    private OldGeneration(MemoryPoolMXBean pool) {
        this.pool = pool;
    }

    /// Starts to monitor the old generation if the JVM uses the serial collector. Its current
    /// content counts as live.
    public static void watch() {
        Optional<MemoryPoolMXBean> found = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getName().equals(POOL_OF_SERIAL))
                .findFirst();
        found.ifPresent(pool -> new OldGeneration(pool).begin());
    }

    /// The size at which the next collection is triggered.
    ///
    /// @param liveBytes size after the last collection
    /// @param maxBytes maximum size of the generation; -1 if unlimited
    static long threshold(long liveBytes, long maxBytes) {
        long wanted = liveBytes + Math.max(MIN_ROOM_BYTES, liveBytes / 2);
        return maxBytes < 0 ? wanted : Math.min(wanted, maxBytes);
    }

    private void begin() {
        setThreshold();
        var emitter = (NotificationEmitter) ManagementFactory.getMemoryMXBean();
        emitter.addNotificationListener((notification, unused) -> collect(),
                notification -> notification.getType()
                        .equals(MemoryNotificationInfo.MEMORY_THRESHOLD_EXCEEDED), null);
    }

    private void collect() {
        System.gc();
        setThreshold();
    }

    private void setThreshold() {
        pool.setUsageThreshold(threshold(pool.getUsage().getUsed(), pool.getUsage().getMax()));
    }
}
