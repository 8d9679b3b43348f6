package kv.net;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// Threads for work that mostly waits for the network or for other threads.
///
/// They are virtual from Java 24 on. Before that, a virtual thread that waits in or for a
/// `synchronized` block keeps its carrier. With one processor, one such thread of kvd, of a library
/// or of the embedding program would stop all others, including those that it waits for.
public final class WaitingThreads {

    static final int MAX_PLATFORM_THREADS = 128;

    private static final boolean MONITORS_PIN = Runtime.version().feature() < 24;

    private WaitingThreads() {
    }

    /// Creates a builder of daemon threads.
    public static Thread.Builder builder() {
        return MONITORS_PIN ? Thread.ofPlatform().daemon().name("kvd-waiting") : Thread.ofVirtual();
    }

    /// Creates an executor for tasks whose number clients decide. They queue for a limited number
    /// of platform threads, so they must not wait for each other. Idle threads end at once.
    public static ExecutorService executor(String name) {
        ThreadFactory threads = builder().name(name).factory();
        if (!MONITORS_PIN) {
            return Executors.newThreadPerTaskExecutor(threads);
        }
        var pool = new ThreadPoolExecutor(MAX_PLATFORM_THREADS, MAX_PLATFORM_THREADS,
                1, TimeUnit.MILLISECONDS, new LinkedBlockingQueue<>(), threads);
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /// Runs a task on a new thread.
    public static void start(Runnable task) {
        builder().start(task);
    }
}
