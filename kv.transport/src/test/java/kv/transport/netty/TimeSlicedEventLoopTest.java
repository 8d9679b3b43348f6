package kv.transport.netty;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.EventLoop;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// How long the tasks of an event loop keep it from everything else.
class TimeSlicedEventLoopTest {

    /// A timer is due only between two turns, where the loop also reads from its sockets.
    @Test
    void tasksThatNeverRunOutDoNotHoldTheLoop() {
        try (EventLoops loops = EventLoops.open(1)) {
            EventLoop loop = loops.group().next();
            var tasksBeforeTimer = new CompletableFuture<Integer>();
            loop.execute(new Runnable() {
                private int count;

                @Override
                public void run() {
                    if (count++ == 0) {
                        loop.schedule(
                                () -> tasksBeforeTimer.complete(count), 0, TimeUnit.SECONDS);
                    }
                    long startNs = loop.ticker().nanoTime();
                    while (loop.ticker().nanoTime() - startNs < 100_000) {
                        Thread.onSpinWait();
                    }
                    if (!tasksBeforeTimer.isDone()) {
                        loop.execute(this);
                    }
                }
            });

            assertTrue(tasksBeforeTimer.join() <= 5, tasksBeforeTimer.join() + " tasks");
        }
    }
}
