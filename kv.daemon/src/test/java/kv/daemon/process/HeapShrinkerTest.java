package kv.daemon.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class HeapShrinkerTest {

    private long collectionCount;
    private int shrinkCount;
    private boolean oversized;
    private final HeapShrinker heap =
            new HeapShrinker(() -> collectionCount, () -> oversized, () -> {
                shrinkCount++;
                collectionCount += 3;
            });

    private void pollRepeatedly(int count, int collectionsBetween) {
        for (int i = 0; i < count; i++) {
            collectionCount += collectionsBetween;
            heap.poll();
        }
    }

    @Test
    void shrinksOnceAfterEachLoad() {
        for (int load = 1; load <= 3; load++) {
            pollRepeatedly(10, 5);
            assertEquals(load - 1, shrinkCount);
            pollRepeatedly(100, 0);
            assertEquals(load, shrinkCount);
        }
    }

    @Test
    void shrinksAnOversizedHeapOnceAMinuteButNotAgainAndAgainWhenIdle() {
        oversized = true;
        pollRepeatedly(60, 5);
        assertEquals(10, shrinkCount);
        pollRepeatedly(100, 0);
        assertEquals(11, shrinkCount);
    }

    @Test
    void leavesAShortPauseAlone() {
        for (int i = 0; i < 10; i++) {
            pollRepeatedly(1, 1);
            pollRepeatedly(1, 0);
        }
        assertEquals(0, shrinkCount);
    }
}
