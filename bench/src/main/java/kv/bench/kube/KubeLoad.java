package kv.bench.kube;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import kv.bench.load.LoadResult;

/// A Kubernetes-like load that writes 100 node leases, 40 ConfigMaps and 20 events a second, on
/// background threads. It watches all three kinds, and lists the leases and ConfigMaps every ten
/// seconds. Used by one thread.
public final class KubeLoad implements AutoCloseable {

    private static final int WRITES_PER_SECOND = 160;
    private static final List<Kind> MIX = List.of(Kind.LEASES, Kind.CONFIGMAPS, Kind.LEASES,
            Kind.LEASES, Kind.EVENTS, Kind.CONFIGMAPS, Kind.LEASES, Kind.LEASES);
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int LIST_EVERY_S = 10;
    /// Maximum number of unanswered writes. The latency of a write that waits for this limit still
    /// counts from its scheduled time.
    private static final int MOST_IN_FLIGHT = 2000;

    private final ObjectStore store;
    private final Map<Kind, Resource> resources = new EnumMap<>(Kind.class);
    private final Tally tally = new Tally();
    private final Semaphore free = new Semaphore(MOST_IN_FLIGHT);
    private final CompletableFuture<Void> driver;
    /// Runs the periodic work. It continues after the last write, so that a watch that has just
    /// ended is reopened.
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private long second;
    private volatile boolean ended;

    /// The results of the writes in one measurement window.
    ///
    /// @param writes latencies of the writes, and the failures of all calls
    /// @param longestGap the longest time without an acknowledged write, in seconds
    public record Window(LoadResult writes, double longestGap) {
    }

    /// Starts the load. Closing the load also closes `store`.
    public KubeLoad(ObjectStore store) {
        this.store = store;
        try {
            for (Kind kind : Kind.values()) {
                resources.put(kind, new Resource(store, kind));
            }
        } catch (RuntimeException failure) {
            store.close();
            throw failure;
        }
        this.driver = CompletableFuture.runAsync(
                this::drive, Thread.ofPlatform().name("load").daemon()::start);
        timer.scheduleAtFixedRate(this::tick, 1, 1, TimeUnit.SECONDS);
    }

    private void drive() {
        long startNs = System.nanoTime();
        for (long sent = 0; !ended; sent++) {
            long scheduled = startNs + sent * (SECOND_NS / WRITES_PER_SECOND);
            while (System.nanoTime() < scheduled) {
                LockSupport.parkNanos(scheduled - System.nanoTime());
            }
            free.acquireUninterruptibly();
            write(MIX.get((int) (sent % MIX.size())), scheduled);
        }
    }

    private void write(Kind kind, long dueNs) {
        resources.get(kind).writeNext().whenComplete((revision, failure) -> {
            if (failure == null) {
                tally.written(dueNs);
            } else {
                tally.failed(failure);
            }
            free.release();
        });
    }

    private void tick() {
        second++;
        countFailure(CompletableFuture.completedFuture(second).thenCompose(store::tick));
        if (second % (LIST_EVERY_S / 2) == 0) {
            countFailure(store.list(second % LIST_EVERY_S == 0 ? Kind.CONFIGMAPS : Kind.LEASES));
        }
    }

    private void countFailure(CompletableFuture<?> call) {
        call.whenComplete((result, failure) -> {
            if (failure != null) {
                tally.failed(failure);
            }
        });
    }

    /// Returns the results since the previous call, or since the start, and begins a new window.
    public Window window() {
        return tally.next();
    }

    /// Ends the load, and fails if an acknowledged write is lost.
    public void verify() throws InterruptedException {
        ended = true;
        driver.join();
        free.acquire(MOST_IN_FLIGHT);
        tally.next();
        try {
            for (Resource resource : resources.values()) {
                resource.verify();
            }
        } catch (IllegalStateException lost) {
            RuntimeException failed = tally.next().writes().failure();
            throw failed == null ? lost : new IllegalStateException(
                    lost.getMessage() + "; meanwhile: " + failed.getMessage(), lost);
        }
    }

    @Override
    public void close() {
        ended = true;
        timer.close();
        store.close();
    }
}
