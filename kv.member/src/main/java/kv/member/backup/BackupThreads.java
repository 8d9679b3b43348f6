package kv.member.backup;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import kv.member.log.Log;
import kv.member.loop.Clock;
import kv.member.loop.LoopThread;
import kv.member.loop.Wakeup;

/// Runs the continuous backup: its loop on `kvd-backup`, and the calls of the target on
/// `kvd-backup-target`. A stop does not wait for a call that hangs.
public final class BackupThreads implements AutoCloseable {

    private static final Log LOG = Log.of(BackupThreads.class);

    /// One thread each for storing the log, storing snapshots and reading back, and three more for
    /// calls left over from an earlier term.
    private static final int TARGET_THREADS = 6;
    /// How long a stopping member waits for the target to store the remaining entries.
    private static final long FLUSH_TIMEOUT_MS = 3_000;

    private final LoopThread thread;
    private final BackupWriter writer;
    private volatile boolean started;

    /// @param create creates the writer, given the executor for calls to the target and the wake-up
    ///     of the writer's thread
    public BackupThreads(BiFunction<Executor, Wakeup, BackupWriter> create, Clock clock,
            Consumer<Throwable> onFailure) {
        thread = new LoopThread("kvd-backup", clock, onFailure);
        var calls = new ThreadPoolExecutor(TARGET_THREADS, TARGET_THREADS, 10, TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().name("kvd-backup-target").daemon().factory());
        calls.allowCoreThreadTimeOut(true);
        writer = create.apply(calls, thread);
    }

    /// Starts the loop.
    public void start() {
        thread.start(List.of(writer));
        started = true;
    }

    /// Flushes the applied entries to the backup before and after a task during which more may be
    /// applied. The first flush is needed because the next leader may be stopping too.
    public void flushAround(Runnable task) {
        boolean works = started && flush();
        task.run();
        if (works) {
            flush();
        }
    }

    private boolean flush() {
        boolean stored = writer.flush()
                .completeOnTimeout(false, FLUSH_TIMEOUT_MS, TimeUnit.MILLISECONDS).join();
        if (!stored) {
            LOG.warn("stopping before the backup has all entries; the next leader stores them");
        }
        return stored;
    }

    @Override
    public void close() {
        thread.close();
    }
}
