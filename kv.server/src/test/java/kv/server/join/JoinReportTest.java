package kv.server.join;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import kv.member.loop.Clock;
import org.junit.jupiter.api.Test;

class JoinReportTest implements Clock {

    private long seconds;
    private boolean joins = true;
    private final JoinReport report = new JoinReport(this, () -> joins, () -> false, () -> 0);

    @Override
    public long nowNs() {
        return TimeUnit.SECONDS.toNanos(seconds);
    }

    @Override
    public long unixMs() {
        return 0;
    }

    private void assertReport(String state, String error) {
        assertEquals(state, report.status(Optional.empty()).state());
        assertEquals(error, report.status(Optional.empty()).error());
    }

    @Test
    void aJoinIsStuckAMinuteAfterItHasCaughtUp() {
        seconds = 1_000;
        assertReport("joining", "");
        report.onServing();
        report.onObstacle(new JoinObstacle("m1 is down", "start it"));
        seconds += 60;
        assertReport("joining", "m1 is down");
        seconds++;
        assertReport("stuck", "m1 is down");
        joins = false;
        assertReport("", "");
    }
}
