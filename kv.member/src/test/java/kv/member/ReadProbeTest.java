package kv.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import kv.api.KvException;
import kv.member.loop.Clock;
import kv.member.service.ReadLane;
import kv.member.service.ReadPool;
import kv.member.service.ReadThreads;
import kv.store.memory.MemoryPlan;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Where a probe reads. Its store is closed, so each attempt fails.
class ReadProbeTest {

    private final ReadThreads threads =
            new ReadThreads(new MemoryPlan(8L << 30, 4L << 30, 2), Clock.SYSTEM, failure -> { });
    private final ReadPool pool = new ReadPool(threads);
    private final List<Thread> readers = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> answered = new CompletableFuture<>();
    private final CompletableFuture<Void> diskResponds = new CompletableFuture<>();
    private final ReadProbe probe = new ReadProbe(() -> {
        readers.add(Thread.currentThread());
        throw new IllegalStateException("the engine is closed");
    }, pool, threads, Thread.currentThread());

    @AfterEach
    void stop() {
        diskResponds.complete(null);
        threads.close();
    }

    private void assertRefused() {
        assertInstanceOf(KvException.class,
                assertThrows(CompletionException.class, answered::join).getCause());
    }

    @Test
    void triesTheCallersThreadFirst() {
        probe.run(answered);
        assertRefused();
        assertEquals(Thread.currentThread(), readers.getFirst());
        assertNotEquals(Thread.currentThread(), readers.getLast());
    }

    @Test
    void readsNothingOnTheLoopThatHasConfirmedItsIndex() throws InterruptedException {
        Thread raft = Thread.ofPlatform().start(() -> probe.run(answered));
        raft.join();
        assertRefused();
        assertFalse(readers.contains(raft));
    }

    @Test
    void waitsWhileAllReadThreadsHang() {
        while (threads.hasFreeThread(ReadLane.SHORT)) {
            pool.run(diskResponds::join, refusal -> { });
        }
        probe.run(answered);
        assertEquals(List.of(), readers);
        assertFalse(answered.isDone());
        diskResponds.complete(null);
        assertRefused();
    }
}
