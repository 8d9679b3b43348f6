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
    private static final List<KubeObjectKind> WRITE_PATTERN = List.of(
            KubeObjectKind.LEASES, KubeObjectKind.CONFIGMAPS, KubeObjectKind.LEASES,
            KubeObjectKind.LEASES, KubeObjectKind.EVENTS, KubeObjectKind.CONFIGMAPS,
            KubeObjectKind.LEASES, KubeObjectKind.LEASES);
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int LIST_INTERVAL_SECONDS = 10;
    /// Maximum number of unanswered writes. The latency of a write that waits for this limit still
    /// counts from its scheduled time.
    private static final int MAX_IN_FLIGHT = 2000;

    private final KubeObjectStore store;
    private final Map<KubeObjectKind, KubeObjectWriter> writersByKind =
            new EnumMap<>(KubeObjectKind.class);
    private final LatencyRecorder recorder = new LatencyRecorder();
    private final Semaphore inFlightPermits = new Semaphore(MAX_IN_FLIGHT);
    private final CompletableFuture<Void> writeLoop;
    /// Runs the periodic work. It continues after the last write, so that a watch that has just
    /// ended is reopened.
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private long elapsedSeconds;
    private volatile boolean ended;

    /// The results of the writes in one measurement window.
    ///
    /// @param writes latencies of the writes, and the failures of all calls
    /// @param longestGapSeconds the longest time without an acknowledged write, in seconds
    public record Window(LoadResult writes, double longestGapSeconds) {
    }

    /// Starts the load. Closing the load also closes `store`.
    public KubeLoad(KubeObjectStore store) {
        this.store = store;
        try {
            for (KubeObjectKind kind : KubeObjectKind.values()) {
                writersByKind.put(kind, new KubeObjectWriter(store, kind));
            }
        } catch (RuntimeException failure) {
            store.close();
            throw failure;
        }
        this.writeLoop = CompletableFuture.runAsync(
                this::runWriteLoop, Thread.ofPlatform().name("load").daemon()::start);
        timer.scheduleAtFixedRate(this::tick, 1, 1, TimeUnit.SECONDS);
    }

    private void runWriteLoop() {
        long startNs = System.nanoTime();
        for (long sent = 0; !ended; sent++) {
            long scheduled = startNs + sent * (SECOND_NS / WRITES_PER_SECOND);
            while (System.nanoTime() < scheduled) {
                LockSupport.parkNanos(scheduled - System.nanoTime());
            }
            inFlightPermits.acquireUninterruptibly();
            write(WRITE_PATTERN.get((int) (sent % WRITE_PATTERN.size())), scheduled);
        }
    }

    private void write(KubeObjectKind kind, long dueNs) {
        writersByKind.get(kind).writeNext().whenComplete((revision, failure) -> {
            if (failure == null) {
                recorder.onSuccess(dueNs);
            } else {
                recorder.onFailure(failure);
            }
            inFlightPermits.release();
        });
    }

    private void tick() {
        elapsedSeconds++;
        countFailure(CompletableFuture.completedFuture(elapsedSeconds).thenCompose(store::tick));
        if (elapsedSeconds % (LIST_INTERVAL_SECONDS / 2) == 0) {
            countFailure(store.list(elapsedSeconds % LIST_INTERVAL_SECONDS == 0
                    ? KubeObjectKind.CONFIGMAPS : KubeObjectKind.LEASES));
        }
    }

    private void countFailure(CompletableFuture<?> call) {
        call.whenComplete((result, failure) -> {
            if (failure != null) {
                recorder.onFailure(failure);
            }
        });
    }

    /// Returns the results since the previous call, or since the start, and begins a new window.
    public Window takeWindow() {
        return recorder.takeWindow();
    }

    /// Ends the load, and fails if an acknowledged write is lost.
    public void verify() throws InterruptedException {
        ended = true;
        writeLoop.join();
        inFlightPermits.acquire(MAX_IN_FLIGHT);
        recorder.takeWindow();
        try {
            for (KubeObjectWriter resource : writersByKind.values()) {
                resource.verify();
            }
        } catch (IllegalStateException lost) {
            RuntimeException failed = recorder.takeWindow().writes().failure();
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
