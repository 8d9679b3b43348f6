package kv.member.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import kv.member.backup.archive.BackupMoment;
import org.junit.jupiter.api.Test;

class PendingMomentsTest {

    private final PendingMoments moments = new PendingMoments();

    private void add(BackupMoment atLeader) {
        moments.add(atLeader, atLeader.timeMs());
    }

    @Test
    void entriesOfALaggingFollowerHaveUnknownTimesHoweverOftenItPolls() {
        var stored = new BackupMoment(1, 1, 5000);
        moments.add(stored, 2000);
        moments.add(new BackupMoment(2, 2, 5100), 2000);

        assertEquals(new BackupMoment(2, 2, 5100, 5000), moments.between(stored, 2).getLast());
    }

    @Test
    void theTimeBeforeACatchUpDoesNotCountAsBackedUp() {
        var stored = new BackupMoment(1, 1, 5000);
        add(stored);
        moments.forgetUpTo(1);
        add(new BackupMoment(1, 1, 6000));
        add(new BackupMoment(2, 2, 60_000));

        assertEquals(6000, moments.currentUntilMs(stored));
    }

    @Test
    void anOutageOfHoursLeavesFewMomentsThatAreEvenlySpread() {
        for (long i = 1; i <= 200_000; i++) {
            add(new BackupMoment(i, i, i * PendingMoments.STEP_MS));
        }

        List<BackupMoment> kept = moments.between(new BackupMoment(0, 0, 0), Long.MAX_VALUE);

        assertTrue(kept.size() <= PendingMoments.MAX_COUNT + 1);
        assertEquals(200_000, kept.getLast().index());
        for (int i = 1; i < kept.size(); i++) {
            assertTrue(kept.get(i).timeMs() - kept.get(i - 1).timeMs() < 15_000);
        }
    }

    @Test
    void slowerClockRepeatsTheStoredTime() {
        BackupMoment stored = new BackupMoment(1, 1, 5000);
        add(new BackupMoment(2, 2, 4000));
        add(new BackupMoment(2, 2, 5900));
        add(new BackupMoment(3, 3, 6000));

        assertEquals(List.of(stored, new BackupMoment(2, 2, 5000), new BackupMoment(3, 3, 6000)),
                moments.between(stored, 3));
    }
}
