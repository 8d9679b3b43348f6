package kv.net;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/// Threads for work that may block on a file. They are never virtual: a virtual thread keeps its
/// carrier during a file call, and all virtual threads share a few carriers, or only one.
///
/// Idle threads end, so the executors need no closing.
public final class FileThreads {

    private static final long IDLE_SECONDS = 2;

    private FileThreads() {
    }

    /// Creates an executor that runs each task at once, on an idle thread or a new one. The caller
    /// must bound the number of tasks.
    public static ExecutorService parallel(String name) {
        return new ThreadPoolExecutor(0, Integer.MAX_VALUE, IDLE_SECONDS, TimeUnit.SECONDS,
                new SynchronousQueue<>(), Thread.ofPlatform().daemon().name(name).factory());
    }

    /// Creates an executor that runs one task at a time, so a file that hangs blocks only one
    /// thread.
    public static ExecutorService serial(String name) {
        var executor = new ThreadPoolExecutor(1, 1, IDLE_SECONDS, TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(), Thread.ofPlatform().daemon().name(name).factory());
        executor.allowCoreThreadTimeOut(true);
        return executor;
    }
}
