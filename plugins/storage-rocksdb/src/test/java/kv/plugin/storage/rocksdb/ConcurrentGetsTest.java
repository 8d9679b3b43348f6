package kv.plugin.storage.rocksdb;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import kv.api.spi.storage.StorageException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ConcurrentGetsTest {

    private static final List<byte[]> KEYS =
            IntStream.range(0, 100).mapToObj(number -> new byte[] {(byte) number}).toList();

    private final AtomicLong nowNs = new AtomicLong();
    private final Set<Thread> readers = ConcurrentHashMap.newKeySet();
    @AutoClose
    private final ConcurrentGets gets = new ConcurrentGets(nowNs::get);

    /// A read that takes long enough for other threads to join, whatever time the clock shows.
    private byte[] read(byte[] key, long shownNs) {
        readers.add(Thread.currentThread());
        nowNs.addAndGet(shownNs);
        LockSupport.parkNanos(1_000_000);
        return key;
    }

    @Test
    void readsFromMemoryUseNoOtherThread() {
        assertEquals(KEYS, getAll(gets, key -> read(key, 10_000)));
        assertEquals(Set.of(Thread.currentThread()), readers);
    }

    @Test
    void readsOverlapOnceOneHasWaitedAndKeepTheirOrder() {
        var laterRead = new CompletableFuture<Void>();
        assertEquals(KEYS, getAll(gets, key -> {
            if (key[0] == 1) {
                laterRead.join();
            } else if (key[0] == 99) {
                laterRead.complete(null);
            }
            return read(key, 1_000_000);
        }));
        assertTrue(readers.size() <= 1 + ConcurrentGets.MAX_THREADS, readers::toString);
    }

    @Test
    void aCallerNeedsNoneOfTheThreadsThatAnotherHasTaken() {
        var blockedReads = new Semaphore(0);
        var disk = new CompletableFuture<Void>();
        var slow = new FutureTask<>(() -> getAll(gets, key -> {
            if (key[0] >= 50) {
                blockedReads.release();
                disk.join();
            }
            return read(key, 1_000_000);
        }));
        Thread.ofPlatform().start(slow);
        blockedReads.acquireUninterruptibly(1 + ConcurrentGets.MAX_THREADS);
        assertEquals(KEYS, getAll(gets, key -> read(key, 1_000_000)));
        disk.complete(null);
        assertEquals(KEYS, assertDoesNotThrow(() -> slow.get()));
    }

    @Test
    void theCallerReadsAloneIfNoThreadCanBeStarted() {
        var attempts = new AtomicLong();
        try (var alone = new ConcurrentGets(nowNs::get, task -> {
            attempts.incrementAndGet();
            throw new OutOfMemoryError("unable to create native thread");
        })) {
            // In a task, because JUnit ends the whole run at this error.
            var batch = new FutureTask<>(() -> getAll(alone, key -> read(key, 1_000_000)));
            batch.run();
            assertEquals(KEYS, assertDoesNotThrow(() -> batch.get()));
        }
        assertEquals(1, attempts.get());
    }

    @Test
    void aFailureReachesAnInterruptedCallerOnlyAfterTheOtherReads() {
        Thread caller = Thread.currentThread();
        var damage = new StorageException("damaged", null);
        var otherBegan = new CompletableFuture<Void>();
        var otherEnded = new AtomicBoolean();
        assertSame(damage, assertThrows(StorageException.class, () -> getAll(gets, key -> {
            if (Thread.currentThread() != caller) {
                otherBegan.complete(null);
                LockSupport.parkNanos(100_000_000);
                otherEnded.set(true);
            } else if (key[0] > 0) {
                otherBegan.join();
                caller.interrupt();
                throw damage;
            }
            return read(key, 1_000_000);
        })));
        assertTrue(Thread.interrupted());
        assertTrue(otherEnded.get());
    }

    private static List<byte[]> getAll(ConcurrentGets of, UnaryOperator<byte[]> get) {
        return of.getAll(KEYS, get, () -> { });
    }

    @Test
    void reportsOnlyABatchThatHasMostlyWaited() {
        List<Integer> cold = new ArrayList<>();
        for (int readNs : List.of(10_000, 1_000_000)) {
            gets.getAll(KEYS, key -> read(key, readNs), () -> cold.add(readNs));
        }
        assertEquals(List.of(1_000_000), cold);
    }
}
