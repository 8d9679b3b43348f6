package kv.net;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import org.junit.jupiter.api.Test;

class WaitingThreadsTest {

    @Test
    void runsAllTasksOnALimitedNumberOfPlatformThreads() {
        Queue<Thread> used = new ConcurrentLinkedQueue<>();
        var released = new CompletableFuture<Void>();
        try (ExecutorService executor = WaitingThreads.executor("test")) {
            for (int task = 0; task < 300; task++) {
                executor.execute(() -> {
                    used.add(Thread.currentThread());
                    released.join();
                });
            }
            released.complete(null);
        }
        assertEquals(300, used.size());
        assertEquals(Runtime.version().feature() < 24 ? WaitingThreads.MAX_PLATFORM_THREADS : 0,
                used.stream().filter(thread -> !thread.isVirtual()).distinct().count());
    }
}
