package kv.daemon.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class HeapShrinkerTest {

    private long collections;
    private int shrinks;
    private boolean oversized;
    private final HeapShrinker heap = new HeapShrinker(() -> collections, () -> oversized, () -> {
        shrinks++;
        collections += 3;
    });

    private void looks(int count, int collectionsBetween) {
        for (int i = 0; i < count; i++) {
            collections += collectionsBetween;
            heap.look();
        }
    }

    @Test
    void shrinksOnceAfterEachLoad() {
        for (int load = 1; load <= 3; load++) {
            looks(10, 5);
            assertEquals(load - 1, shrinks);
            looks(100, 0);
            assertEquals(load, shrinks);
        }
    }

    @Test
    void shrinksAnOversizedHeapOnceAMinuteButNotAgainAndAgainWhenIdle() {
        oversized = true;
        looks(60, 5);
        assertEquals(10, shrinks);
        looks(100, 0);
        assertEquals(11, shrinks);
    }

    @Test
    void leavesAShortPauseAlone() {
        for (int i = 0; i < 10; i++) {
            looks(1, 1);
            looks(1, 0);
        }
        assertEquals(0, shrinks);
    }
}
