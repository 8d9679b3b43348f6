package kv.member.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.spi.storage.StorageException;
import kv.member.loop.Clock;
import kv.store.memory.MemoryPlan;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadPoolTest {

    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    private final ReadThreads threads =
            new ReadThreads(new MemoryPlan(8L << 30, 4L << 30, 2), Clock.SYSTEM, failure::complete);

    @AfterEach
    void stop() {
        threads.close();
    }

    private CompletableFuture<KvException> refusalOf(RuntimeException thrown) {
        CompletableFuture<KvException> refused = new CompletableFuture<>();
        new ReadPool(threads).run(() -> {
            throw thrown;
        }, refused::complete);
        return refused;
    }

    @Test
    void aCallerWhoseReadFailsGetsAnError() throws Exception {
        assertEquals(StatusCode.UNKNOWN, refusalOf(new ArithmeticException("a fault"))
                .get(10, TimeUnit.SECONDS).status());
        assertEquals(StatusCode.UNAVAILABLE, refusalOf(new IllegalStateException("it is closed"))
                .get(10, TimeUnit.SECONDS).status());
        assertFalse(failure.isDone());
    }

    @Test
    void longReadsLeaveThreadsForShortOnes() throws Exception {
        ReadPool pool = new ReadPool(threads);
        CountDownLatch end = new CountDownLatch(1);
        for (ReadLane lane : List.of(ReadLane.HUGE, ReadLane.HASH)) {
            for (int i = 0; i < 4; i++) {
                pool.run(lane, () -> await(end), refusal -> { });
            }
        }
        for (ReadLane lane : List.of(
                ReadLane.SHORT, ReadLane.LARGE, ReadLane.WATCH, ReadLane.UPKEEP)) {
            CompletableFuture<Void> served = new CompletableFuture<>();
            pool.run(lane, () -> served.complete(null), refusal -> { });
            served.get(10, TimeUnit.SECONDS);
        }
        end.countDown();
    }

    @ParameterizedTest
    @CsvSource({
        "SHORT, 2, 8192, 2", "SHORT, 64, 256, 2", "SHORT, 64, 2048, 16", "SHORT, 64, 8192, 64",
        "LARGE, 64, 8192, 32", "HUGE, 64, 8192, 8", "WATCH, 64, 8192, 4", "PREVIOUS, 64, 8192, 16",
        "PASSWORD, 1, 8192, 2", "PASSWORD, 64, 8192, 16", "HASH, 64, 8192, 1"})
    void lanesGrowWithTheProcessorsAsFarAsTheMemoryAllows(
            ReadLane lane, int processors, long megabytes, int threadCount) throws Exception {
        var plan = new MemoryPlan(megabytes << 20, megabytes << 19, processors);
        assertEquals(threadCount, lane.size(plan));
        CountDownLatch running = new CountDownLatch(threadCount);
        CountDownLatch end = new CountDownLatch(1);
        try (var sized = new ReadThreads(plan, Clock.SYSTEM, failure::complete)) {
            for (int i = 0; i < threadCount; i++) {
                lane.over(sized).execute(() -> {
                    running.countDown();
                    await(end);
                });
            }
            boolean allAtOnce = running.await(60, TimeUnit.SECONDS);
            end.countDown();
            assertTrue(allAtOnce);
        }
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void aDamagedEngineStopsTheMember() throws Exception {
        StorageException damage = new StorageException("a block is damaged", null);
        refusalOf(damage);
        assertSame(damage, failure.get(10, TimeUnit.SECONDS));
    }
}
