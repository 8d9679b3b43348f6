package kv.member.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class IdleScheduleTest {

    private static final long INTERVAL_MS = 2000;

    @Test
    void anIdleHourIsShownUpToItsLastFifthByThirtyPieces() {
        var schedule = new IdleSchedule(0, 0);
        long storedMs = 0;
        int pieces = 0;
        for (long nowMs = 0; nowMs <= 3_600_000; nowMs += 100) {
            if (schedule.isDue(storedMs, nowMs, INTERVAL_MS)) {
                storedMs = nowMs;
                pieces++;
            }
            assertTrue(nowMs - storedMs <= Math.max(INTERVAL_MS, nowMs / 5), "at " + nowMs);
        }
        assertEquals(31, pieces);
    }

    @Test
    void aStopNeedsOnePiece() {
        var schedule = new IdleSchedule(0, 100_500);
        assertTrue(schedule.isDue(100_000, 100_600, INTERVAL_MS));
        assertFalse(schedule.isDue(100_600, 100_700, INTERVAL_MS));
    }
}
