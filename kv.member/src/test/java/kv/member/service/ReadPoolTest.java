package kv.member.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.spi.storage.StorageException;
import kv.member.loop.Clock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ReadPoolTest {

    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    private final ReadThreads threads = new ReadThreads(Clock.SYSTEM, failure::complete);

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
