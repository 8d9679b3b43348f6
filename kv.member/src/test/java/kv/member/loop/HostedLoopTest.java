package kv.member.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HostedLoopTest {

    private final ScheduledExecutorService host =
            Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().name("host").factory());
    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    private final HostedLoop hosted = new HostedLoop(host, Clock.SYSTEM, failure::complete);
    private final TaskLoop loop = new TaskLoop(hosted);

    @AfterEach
    void stopHost() {
        host.shutdownNow();
    }

    @Test
    void runsInputFromBeforeAndAfterItsStartOnTheHost() throws Exception {
        CompletableFuture<String> early = loop.askForThread();
        CompletableFuture<String> second = loop.askForThread();
        hosted.resume(loop);
        assertEquals("host", await(early));
        assertEquals("host", await(second));
        for (int i = 0; i < 1000; i++) {
            assertEquals("host", await(loop.askForThread()));
        }
    }

    @Test
    void anEarlierDeadlineReplacesALaterOne() throws Exception {
        hosted.resume(loop);
        loop.alarmIn(TimeUnit.HOURS.toNanos(1));
        await(loop.askForThread());
        await(host.submit(() -> "idle"));
        assertEquals("host", await(loop.alarmIn(1_000_000)));
        assertEquals("host", await(loop.alarmIn(1_000_000)));
    }

    @Test
    void anExceptionEndsTheLoop() throws Exception {
        var broken = new IllegalStateException("broken");
        hosted.resume(loop);
        loop.tasks.put(() -> {
            throw broken;
        });
        assertSame(broken, await(failure));
        CompletableFuture<String> late = loop.askForThread();
        hosted.close();
        await(host.submit(() -> "idle"));
        assertEquals("never", late.getNow("never"));
        assertEquals(0, loop.closeCount);
    }

    @Test
    void closesOnceAndThenNeedsNoHost() {
        hosted.resume(loop);
        hosted.close();
        host.shutdown();
        CompletableFuture<String> late = loop.askForThread();
        hosted.close();
        assertEquals("never", late.getNow("never"));
        assertEquals(1, loop.closeCount);
    }

    private static <T> T await(Future<T> result) throws Exception {
        return result.get(30, TimeUnit.SECONDS);
    }

    /// Runs one task in each turn.
    private static final class TaskLoop implements Loop {

        private final Mailbox<Runnable> tasks;
        private long deadlineNs = Long.MAX_VALUE;
        private CompletableFuture<String> alarm;
        private volatile int closeCount;

        TaskLoop(Wakeup wakeup) {
            tasks = new Mailbox<>(wakeup);
        }

        CompletableFuture<String> askForThread() {
            var name = new CompletableFuture<String>();
            tasks.put(() -> name.complete(Thread.currentThread().getName()));
            return name;
        }

        CompletableFuture<String> alarmIn(long delayNs) {
            var name = new CompletableFuture<String>();
            tasks.put(() -> {
                alarm = name;
                deadlineNs = Clock.SYSTEM.nowNs() + delayNs;
            });
            return name;
        }

        @Override
        public int doWork(long nowNs) {
            if (nowNs >= deadlineNs) {
                deadlineNs = Long.MAX_VALUE;
                alarm.complete(Thread.currentThread().getName());
            }
            return tasks.drain(1, Runnable::run);
        }

        @Override
        public long nextDeadlineNs() {
            return deadlineNs;
        }

        @Override
        public void onClose() {
            closeCount = closeCount + 1;
        }
    }
}
