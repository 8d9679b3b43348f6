package kv.member.upkeep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.member.loop.Clock;
import kv.member.loop.Wakeup;
import org.junit.jupiter.api.Test;

/// Tests the schedules of automatic compaction. The store's revision grows by one per check, so an
/// expected revision identifies the check that recorded it.
class AutoCompactorTest {

    private final List<Long> compacted = new ArrayList<>();
    private CompletableFuture<Void> outcome = CompletableFuture.completedFuture(null);
    private boolean leads = true;
    private long revision;
    private long nowNs = -Duration.ofDays(1).toNanos();

    private final Clock clock = new Clock() {
        @Override
        public long nowNs() {
            return nowNs;
        }

        @Override
        public long unixMs() {
            return 0;
        }
    };

    private AutoCompactor start(CompactionSchedule schedule) {
        AutoCompactor compactor = new AutoCompactor(schedule, new AutoCompactor.Member(
                () -> leads, () -> revision, due -> {
                    compacted.add(due);
                    return outcome;
                }), clock, Wakeup.NONE);
        revision = 1;
        turn(compactor);
        return compactor;
    }

    private void turn(AutoCompactor compactor) {
        compactor.doWork(nowNs);
        compactor.doWork(nowNs);
    }

    private void checks(AutoCompactor compactor, int count) {
        for (int i = 0; i < count; i++) {
            revision++;
            nowNs = compactor.nextDeadlineNs();
            turn(compactor);
        }
    }

    private static PeriodicSchedule hours(int hours) {
        return new PeriodicSchedule(Duration.ofHours(hours));
    }

    @Test
    void theFirstPeriodicCompactionComesAfterOnePeriodAndLaterOnesEveryHour() {
        long startNs = nowNs;
        AutoCompactor compactor = start(hours(2));

        checks(compactor, 19);
        assertEquals(List.of(), compacted);

        checks(compactor, 1);
        assertEquals(Duration.ofHours(2).toNanos(), nowNs - startNs);
        assertEquals(List.of(1L), compacted);

        checks(compactor, 30);
        assertEquals(List.of(1L, 10L, 20L, 30L), compacted);
    }

    @Test
    void aPeriodBelowAnHourIsItsOwnInterval() {
        AutoCompactor compactor = start(new PeriodicSchedule(Duration.ofMinutes(5)));
        assertEquals(Duration.ofSeconds(30).toNanos(), compactor.nextDeadlineNs() - nowNs);

        checks(compactor, 30);
        assertEquals(List.of(1L, 10L, 20L), compacted);
    }

    @Test
    void aFollowerSamplesButDoesNotCompact() {
        AutoCompactor compactor = start(hours(1));
        leads = false;
        checks(compactor, 33);
        assertEquals(List.of(), compacted);

        leads = true;
        checks(compactor, 1);
        assertEquals(List.of(24L), compacted);
    }

    @Test
    void aRevisionThatHasBeenCompactedIsNotCompactedAgain() {
        AutoCompactor compactor = start(hours(1));
        for (int i = 0; i < 40; i++) {
            revision = 0;
            checks(compactor, 1);
        }
        assertEquals(List.of(1L), compacted);
    }

    @Test
    void aFailedCompactionIsRepeatedAtTheNextCheck() {
        AutoCompactor compactor = start(hours(2));
        outcome = CompletableFuture.failedFuture(new KvException(ErrorCode.TOO_MANY_REQUESTS));
        checks(compactor, 22);
        assertEquals(List.of(1L, 1L, 2L), compacted);

        outcome = CompletableFuture.completedFuture(null);
        checks(compactor, 10);
        assertEquals(List.of(1L, 1L, 2L, 3L), compacted);
    }

    @Test
    void revisionsCompactedByClientsAreSkipped() {
        AutoCompactor compactor = start(hours(1));
        outcome = CompletableFuture.failedFuture(new KvException(ErrorCode.COMPACTED));

        checks(compactor, 19);
        assertEquals(List.of(1L), compacted);
    }

    @Test
    void nothingIsProposedDuringACompaction() {
        AutoCompactor compactor = start(hours(1));
        outcome = new CompletableFuture<>();
        checks(compactor, 10);
        assertEquals(Long.MAX_VALUE, compactor.nextDeadlineNs());

        nowNs += Duration.ofHours(3).toNanos();
        turn(compactor);
        assertEquals(List.of(1L), compacted);

        outcome.complete(null);
        turn(compactor);
        assertEquals(Duration.ofMinutes(6).toNanos(), compactor.nextDeadlineNs() - nowNs);
    }

    @Test
    void theNewestRevisionsAreKept() {
        AutoCompactor compactor = start(new RevisionSchedule(3));
        assertEquals(Duration.ofMinutes(5).toNanos(), compactor.nextDeadlineNs() - nowNs);

        checks(compactor, 2);
        assertEquals(List.of(), compacted);

        checks(compactor, 2);
        revision--;
        checks(compactor, 1);
        assertEquals(List.of(1L, 2L), compacted);
    }

    @Test
    void aRetentionMustBePositive() {
        assertThrows(IllegalArgumentException.class, () -> hours(0));
        assertThrows(IllegalArgumentException.class, () -> new RevisionSchedule(-1));
    }
}
