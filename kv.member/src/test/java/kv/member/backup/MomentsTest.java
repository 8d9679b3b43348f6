package kv.member.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import kv.member.backup.archive.Moment;
import org.junit.jupiter.api.Test;

class MomentsTest {

    private final Moments moments = new Moments();

    @Test
    void anOutageOfHoursLeavesFewMomentsThatAreEvenlySpread() {
        for (long i = 1; i <= 200_000; i++) {
            moments.note(new Moment(i, i, i * Moments.STEP_MS));
        }

        List<Moment> kept = moments.between(new Moment(0, 0, 0), Long.MAX_VALUE);

        assertTrue(kept.size() <= Moments.MAX_COUNT + 1);
        assertEquals(200_000, kept.getLast().index());
        for (int i = 1; i < kept.size(); i++) {
            assertTrue(kept.get(i).timeMs() - kept.get(i - 1).timeMs() < 15_000);
        }
    }

    @Test
    void slowerClockRepeatsTheStoredTime() {
        Moment stored = new Moment(1, 1, 5000);
        moments.note(new Moment(2, 2, 4000));
        moments.note(new Moment(3, 3, 6000));

        assertEquals(List.of(stored, new Moment(2, 2, 5000), new Moment(3, 3, 6000)),
                moments.between(stored, 3));
    }
}
