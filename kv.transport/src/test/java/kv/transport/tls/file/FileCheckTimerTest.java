package kv.transport.tls.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class FileCheckTimerTest {

    private final Queue<Runnable> ticks = new ArrayDeque<>();
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final FileCheckTimer timer = new FileCheckTimer(ticks::add, tasks::add);
    private final Counted changed = new Counted(true, new AtomicInteger());
    private final Counted unchanged = new Counted(false, new AtomicInteger());

    private record Counted(boolean hasChanged, AtomicInteger checks)
            implements FileCheckTimer.Watch {

        @Override
        public void startCheck() {
            checks.incrementAndGet();
        }
    }

    @Test
    void allFilesShareOneTickAndOneTask() {
        timer.add(changed);
        timer.add(unchanged);
        ticks.remove().run();
        assertEquals(1, ticks.size());
        assertEquals(1, tasks.size());
        tasks.remove().run();
        assertEquals(1, changed.checks().get());
        assertEquals(0, unchanged.checks().get());
    }

    @Test
    void whileTheSharedTaskHangsEachFileIsCheckedOnItsOwn() {
        timer.add(changed);
        timer.add(unchanged);
        ticks.remove().run();
        ticks.remove().run();
        assertEquals(1, tasks.size());
        assertEquals(1, changed.checks().get());
        assertEquals(1, unchanged.checks().get());
    }

    @Test
    void theTimerRunsOnlyWhileAFileIsWatched() {
        timer.add(changed);
        timer.remove(changed);
        ticks.remove().run();
        assertEquals(0, ticks.size());
        timer.add(changed);
        assertEquals(1, ticks.size());
    }

    @Test
    void theTimerOutlivesALackOfThreads() {
        new FileCheckTimer(ticks::add, task -> {
            throw new InternalError("unable to create native thread");
        }).add(changed);
        assertThrows(InternalError.class, ticks.remove()::run);
        assertEquals(1, ticks.size());
    }
}
