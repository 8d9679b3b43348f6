package kv.plugin.storage.rocksdb;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/// Reads many rows with several requests to the disk at a time. RocksDB's `multiGet` needs
/// io_uring for that, which its library for Java lacks. Any thread.
///
/// The caller reads the rows itself, and each read that has waited for the disk adds a thread, if
/// one is free. So rows in the page cache need no other thread, and no caller waits for another.
final class ConcurrentGets implements AutoCloseable {

    static final int MAX_THREADS = 8;
    private static final int IDLE_SECONDS = 10;
    /// Fewer reads may all be slow for another reason.
    private static final int MIN_COLD_ROWS = 32;

    /// A read from the page cache takes less than half of this time, and one from a disk more.
    private static final long WAITED_NS = 40_000;
    private static final long WAITED_NS_PER_BYTE = 2;

    private final LongSupplier clockNs;
    private final ExecutorService threads;

    ConcurrentGets(LongSupplier clockNs) {
        this(clockNs, Thread.ofPlatform().name("kvd-fetch-", 1).daemon().factory());
    }

    ConcurrentGets(LongSupplier clockNs, ThreadFactory factory) {
        this.clockNs = clockNs;
        threads = new ThreadPoolExecutor(0, MAX_THREADS, IDLE_SECONDS, TimeUnit.SECONDS,
                new SynchronousQueue<>(), factory, new ThreadPoolExecutor.DiscardPolicy());
    }

    /// Returns the values in the order of the keys. No call of `get` outlives this one, even if
    /// it fails, so the caller's hold on the database covers them all.
    ///
    /// @param onCold runs at the end if most reads have waited for the disk
    List<byte[]> getAll(List<byte[]> keys, UnaryOperator<byte[]> get, Runnable onCold) {
        Batch batch = new Batch(keys, get);
        batch.run();
        List<byte[]> values = batch.awaitValues();
        if (keys.size() >= MIN_COLD_ROWS && batch.waitedCount.get() > keys.size() / 2) {
            onCold.run();
        }
        return values;
    }

    @Override
    public void close() {
        threads.close();
    }

    /// The reads of one call. Each thread that runs it takes the next key until none is left.
    private final class Batch implements Runnable {

        private final List<byte[]> keys;
        private final UnaryOperator<byte[]> get;
        private final byte[][] values;
        private final AtomicInteger nextIndex = new AtomicInteger();
        private final AtomicInteger waitedCount = new AtomicInteger();
        private final Semaphore finishedReads = new Semaphore(0);
        private volatile Throwable failure;
        private volatile boolean lacksThreads;

        Batch(List<byte[]> keys, UnaryOperator<byte[]> get) {
            this.keys = keys;
            this.get = get;
            values = new byte[keys.size()][];
        }

        @Override
        public void run() {
            int count = 0;
            for (int i = nextIndex.getAndIncrement(); i < values.length;
                    i = nextIndex.getAndIncrement()) {
                if (failure == null) {
                    read(i);
                }
                count++;
            }
            finishedReads.release(count);
        }

        private void read(int index) {
            try {
                long startNs = clockNs.getAsLong();
                byte[] value = get.apply(keys.get(index));
                values[index] = value;
                long waitedNs = WAITED_NS + (value == null ? 0 : WAITED_NS_PER_BYTE * value.length);
                boolean severalLeft = values.length - nextIndex.get() > 1;
                if (clockNs.getAsLong() - startNs > waitedNs) {
                    waitedCount.incrementAndGet();
                    if (severalLeft && !lacksThreads) {
                        addThread();
                    }
                }
            } catch (RuntimeException | Error failed) {
                failure = failed;
            }
        }

        /// A lack of threads must not fail the batch, which may be part of a committed write.
        private void addThread() {
            try {
                threads.execute(this);
            } catch (OutOfMemoryError noThread) {
                lacksThreads = true;
            }
        }

        List<byte[]> awaitValues() {
            finishedReads.acquireUninterruptibly(values.length);
            if (failure instanceof Error error) {
                throw error;
            }
            if (failure instanceof RuntimeException exception) {
                throw exception;
            }
            return Arrays.asList(values);
        }
    }
}
