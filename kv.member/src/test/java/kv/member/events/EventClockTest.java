package kv.member.events;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import kv.member.loop.Clock;
import org.junit.jupiter.api.Test;

class EventClockTest {

    private long nowMs = 5_000;
    private long aheadMs = 1_000_000;
    private long pauseMs;
    private final EventClock clock = new EventClock(new Clock() {
        @Override
        public long nowNs() {
            return nowMs * 1_000_000;
        }

        @Override
        public long unixMs() {
            nowMs += pauseMs;
            pauseMs = 0;
            return nowMs + aheadMs;
        }
    });

    @Test
    void datesFollowAStepOnceItIsTaken() {
        aheadMs -= 600_000;
        assertEquals(Instant.ofEpochSecond(1_000), clock.date(0));
        assertEquals(Duration.ofMinutes(-10), clock.resyncAndMeasureStep());
        assertEquals(Instant.ofEpochSecond(400), clock.date(0));
        assertEquals(Duration.ZERO, clock.resyncAndMeasureStep());
    }

    @Test
    void aPauseOfTheProcessIsNoStep() {
        pauseMs = 3_000;
        assertEquals(Duration.ZERO, clock.resyncAndMeasureStep());
    }
}
