package kv.races.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import kv.api.spi.storage.StorageEngine;
import kv.member.loop.Loop;
import kv.member.loop.LoopThread;
import kv.member.loop.Mailbox;
import kv.store.mvcc.MvccOptions;
import kv.store.watch.WatchHub;
import kv.store.watch.WatchLimits;
import kv.store.watch.event.PrevReader;

/// The watch hubs of a [RunningStore], each on its own event loop. Each read from the engine gets
/// a new thread, so reads end in any order.
final class RunningWatches implements AutoCloseable {

    private static final long PROGRESS_NS = TimeUnit.SECONDS.toNanos(10);

    final RunningStore running;

    private final WatchHub.Shared shared;
    private final Queue<LoopThread> eventLoops = new ConcurrentLinkedQueue<>();
    private final Queue<Thread> readers = new ConcurrentLinkedQueue<>();

    RunningWatches(StorageEngine engine) {
        MvccOptions options = History.options();
        running = new RunningStore(engine, options);
        Executor reads = task -> readers.add(Thread.ofPlatform().start(task));
        shared = new WatchHub.Shared(reads, new PrevReader(reads), new PrevReader(reads),
                running.clock::nowNs,
                (loop, delayNs, task) -> running.clock.schedule(delayNs, () -> loop.execute(task)),
                new WatchLimits(1 << 20, PROGRESS_NS, options.memory()));
    }

    /// Starts an event loop with a hub, and opens a stream there. Any thread.
    WatchClient connect() {
        LoopThread thread = Threads.loopThread("event-loop", running.clock);
        var tasks = new Mailbox<Runnable>(thread);
        Loop loop = nowNs -> tasks.drain(1, Runnable::run);
        var client = new WatchClient(
                new WatchHub(running.store.watch(), tasks::put, shared), tasks::put);
        eventLoops.add(thread);
        thread.start(List.of(loop));
        return client;
    }

    /// Stops all threads, after the clients have closed their streams.
    @Override
    public void close() {
        eventLoops.forEach(LoopThread::close);
        readers.forEach(Threads::join);
        running.close();
        assertEquals(0, running.store.openReads(), "pins that are left");
    }
}
