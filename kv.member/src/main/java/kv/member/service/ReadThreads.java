package kv.member.service;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import kv.api.spi.storage.StorageException;
import kv.member.log.Log;

/// The threads that read from the storage engine. They are platform threads, because a native call
/// of the engine would block the carrier of a virtual thread. Each [ReadLane] has a fixed number of
/// threads and a bounded queue.
public final class ReadThreads implements Executor, AutoCloseable {

    private static final Log LOG = Log.of(ReadThreads.class);

    private static final int MAX_WAITING = 10_000;
    private static final int IDLE_SECONDS = 10;

    private final Map<ReadLane, ThreadPoolExecutor> lanes = new EnumMap<>(ReadLane.class);
    private final Consumer<Throwable> onFailure;

    /// @param onFailure called when a task finds that the stored data is unreadable; stops the
    ///     member
    public ReadThreads(Consumer<Throwable> onFailure) {
        this.onFailure = onFailure;
        for (ReadLane lane : ReadLane.values()) {
            lanes.put(lane, threads(lane));
        }
    }

    private static ThreadPoolExecutor threads(ReadLane lane) {
        AtomicInteger number = new AtomicInteger();
        ThreadPoolExecutor threads = new ThreadPoolExecutor(lane.size(), lane.size(),
                IDLE_SECONDS, TimeUnit.SECONDS, new ArrayBlockingQueue<>(MAX_WAITING),
                task -> Thread.ofPlatform().name(lane.threads() + "-" + number.incrementAndGet())
                        .unstarted(task));
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }

    /// Runs a task in its lane, or in [ReadLane#SHORT] if it has none.
    ///
    /// @throws java.util.concurrent.RejectedExecutionException if the queue is full
    @Override
    public void execute(Runnable task) {
        ReadLane lane = task instanceof ReadLane.Task read ? read.lane() : ReadLane.SHORT;
        lanes.get(lane).execute(() -> {
            try {
                task.run();
            } catch (StorageException | Error broken) {
                onFailure.accept(broken);
            } catch (RuntimeException fault) {
                LOG.failure("read failed", fault);
            }
        });
    }

    /// Drops queued tasks, because their clients are already disconnected, and waits for running
    /// ones. Does not wait for a defragmentation, which ends when the engine is closed.
    @Override
    public void close() {
        lanes.forEach((lane, threads) -> {
            threads.shutdown();
            threads.getQueue().clear();
        });
        lanes.forEach((lane, threads) -> {
            if (lane != ReadLane.UPKEEP) {
                threads.close();
            }
        });
    }
}
