package kv.store.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TimersTest {

    private final WatchedStore world = new WatchedStore();
    private final Timers timers = world.hub().timers();
    private final List<Integer> firedSeconds = new ArrayList<>();

    @Test
    void aTimerFiresAfterAnEarlierTimerWasCanceled() {
        Timers.Timer earlier = at(1);
        at(2);
        timers.cancel(earlier);
        world.pass(1_000);
        assertEquals(List.of(), firedSeconds);
        world.pass(1_000);
        assertEquals(List.of(2), firedSeconds);
    }

    @Test
    void aTimerFiresAfterAnEarlierTimerHasFailed() {
        timers.at(1, () -> {
            throw new ArithmeticException("a fault");
        });
        at(2);
        assertThrows(ArithmeticException.class, () -> world.pass(1_000));
        world.pass(1_000);
        assertEquals(List.of(2), firedSeconds);
    }

    @Test
    void shortTimersBeforeALongTimerLeaveNoWakeUps() {
        at(600);
        for (int second = 1; second <= 100; second++) {
            at(second);
            world.pass(1_000);
            assertEquals(second, firedSeconds.getLast());
        }
        assertEquals(1, world.wakeUps.size());
    }

    private Timers.Timer at(int second) {
        return timers.at(TimeUnit.SECONDS.toNanos(second), () -> firedSeconds.add(second));
    }
}
