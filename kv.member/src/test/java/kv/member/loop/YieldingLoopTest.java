package kv.member.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class YieldingLoopTest {

    private final List<Long> turnsMs = new ArrayList<>();
    private long progress;
    private final Loop loop = new YieldingLoop(nowNs -> {
        turnsMs.add(TimeUnit.NANOSECONDS.toMillis(nowNs));
        return 0;
    }, () -> progress);

    private int runAt(long ms, long step) {
        progress += step;
        return loop.doWork(TimeUnit.MILLISECONDS.toNanos(ms));
    }

    @Test
    void runsOnceTheOthersHaveFinishedAndKeepsTheThreadAwakeUntilThen() {
        assertEquals(1, runAt(1_000, 1));
        assertEquals(1, runAt(1_010, 1));
        assertEquals(0, runAt(1_020, 0));

        assertEquals(List.of(1_020L), turnsMs);
    }

    @Test
    void waitsAtMostAQuarterOfASecondEachTime() {
        for (long ms = 0; ms <= 600; ms += 50) {
            runAt(ms, 1);
        }

        assertEquals(List.of(250L, 550L), turnsMs);
    }
}
