package kv.member.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PeriodicLoopTest {

    private final List<Long> runs = new ArrayList<>();

    @Test
    void missedRunsAreNotMadeUpFor() {
        Loop loop = PeriodicLoop.every(100, runs::add);
        List.of(-100L, -1L, 0L, 350L, 351L).forEach(loop::doWork);
        assertEquals(List.of(-100L, 0L, 350L), runs);
        assertEquals(450, loop.nextDeadlineNs());
    }

    @Test
    void aRunWaitsForTheDelayAndForTheEndOfTheOneBefore() {
        var end = new CompletableFuture<Void>();
        Loop loop = new PeriodicLoop(30, 100, nowNs -> {
            runs.add(nowNs);
            return end;
        });
        List.of(0L, 29L, 30L, 130L).forEach(loop::doWork);
        end.completeExceptionally(new IllegalStateException("failed"));
        List.of(229L, 230L).forEach(loop::doWork);
        assertEquals(List.of(30L, 230L), runs);
    }
}
