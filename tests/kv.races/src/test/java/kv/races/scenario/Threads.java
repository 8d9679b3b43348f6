package kv.races.scenario;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.util.List;
import java.util.stream.Stream;
import kv.member.loop.Clock;
import kv.member.loop.Loop;
import kv.member.loop.LoopThread;

/// Starts the threads of scenarios. Fray fails a schedule in which any thread throws.
final class Threads {

    private Threads() {
    }

    /// Runs each task on its own thread, and waits for all tasks.
    static void concurrently(Runnable... tasks) {
        List<Thread> threads = Stream.of(tasks).map(Thread.ofPlatform()::start).toList();
        threads.forEach(Threads::join);
    }

    static void join(Thread thread) {
        assertDoesNotThrow(() -> thread.join());
    }

    static LoopThread loopThread(String name, Clock clock) {
        return new LoopThread(name, clock, Threads::rethrow);
    }

    static void rethrow(Throwable failure) {
        throw new AssertionError(failure);
    }

    /// Makes a loop run only when it is woken. Fray ends a timed wait as soon as no thread can run,
    /// so a deadline would hide a lost wake-up.
    static Loop withoutDeadlines(Loop loop) {
        return new Loop() {
            @Override
            public void onStart() {
                loop.onStart();
            }

            @Override
            public int doWork(long nowNs) {
                return loop.doWork(nowNs);
            }

            @Override
            public void onClose() {
                loop.onClose();
            }
        };
    }
}
