package kv.member.service;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import kv.api.spi.storage.StorageException;
import kv.member.log.Log;
import kv.member.loop.Clock;
import kv.store.memory.MemoryPlan;

/// The threads that read from the storage engine. They are platform threads, because a native call
/// of the engine would block the carrier of a virtual thread. Each [ReadLane] has its own
/// threads and a bounded queue, which clients share fairly ([ReadLaneScheduler]).
public final class ReadThreads implements Executor, AutoCloseable {

    private static final Log LOG = Log.of(ReadThreads.class);

    private static final int IDLE_SECONDS = 10;

    private final Map<ReadLane, ThreadPoolExecutor> pools = new EnumMap<>(ReadLane.class);
    private final Map<ReadLane, ReadLaneScheduler> lanes = new EnumMap<>(ReadLane.class);
    private final Consumer<Throwable> onFailure;

    /// @param onFailure called when a task finds that the stored data is unreadable, or when a
    ///     thread cannot be started; stops the member
    public ReadThreads(MemoryPlan plan, Clock clock, Consumer<Throwable> onFailure) {
        this.onFailure = onFailure;
        for (ReadLane lane : ReadLane.values()) {
            pools.put(lane, threads(lane, lane.size(plan) + 1));
            lanes.put(lane, new ReadLaneScheduler(lane, lane.size(plan), pools.get(lane), clock));
        }
    }

    private static ThreadPoolExecutor threads(ReadLane lane, int count) {
        AtomicInteger number = new AtomicInteger();
        ThreadPoolExecutor threads = new ThreadPoolExecutor(count, count,
                IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(),
                task -> Thread.ofPlatform().name(lane.threads() + "-" + number.incrementAndGet())
                        .unstarted(task));
        threads.allowCoreThreadTimeOut(true);
        return threads;
    }

    /// Runs a task in its lane, or in [ReadLane#SHORT] if it has none.
    ///
    /// @throws RejectedExecutionException if the queue is full
    @Override
    public void execute(Runnable task) {
        ReadLane.Task read = task instanceof ReadLane.Task given
                ? given : new ReadLane.Task(ReadLane.SHORT, task);
        try {
            lanes.get(read.lane()).execute(
                    new ReadLane.Task(read.lane(), read.call(), read.begun(), () -> guard(task)));
        } catch (OutOfMemoryError noThread) {
            onFailure.accept(noThread); // the task has taken a place, and others may wait for it
            throw new RejectedExecutionException(noThread);
        }
    }

    /// Whether a task in this lane would start at once.
    public boolean hasFreeThread(ReadLane lane) {
        return lanes.get(lane).hasFreeThread();
    }

    private void guard(Runnable task) {
        try {
            task.run();
        } catch (StorageException | Error broken) {
            onFailure.accept(broken);
        } catch (RuntimeException fault) {
            LOG.failure("read failed", fault);
        }
    }

    /// Drops queued tasks, because their clients are already disconnected, and waits for running
    /// ones. Does not wait for a defragmentation, which ends when the engine is closed.
    @Override
    public void close() {
        lanes.values().forEach(ReadLaneScheduler::close);
        pools.values().forEach(ThreadPoolExecutor::shutdown);
        pools.forEach((lane, threads) -> {
            if (lane != ReadLane.UPKEEP) {
                threads.close();
            }
        });
    }
}
