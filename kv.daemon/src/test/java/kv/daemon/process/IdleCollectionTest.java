package kv.daemon.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class IdleCollectionTest {

    private long collections;
    private int shrinks;
    private final IdleCollection idle = new IdleCollection(() -> collections, () -> {
        shrinks++;
        collections += 3;
    });

    private void looks(int count, int collectionsBetween) {
        for (int i = 0; i < count; i++) {
            collections += collectionsBetween;
            idle.look();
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
    void leavesAShortPauseAlone() {
        for (int i = 0; i < 10; i++) {
            looks(1, 1);
            looks(1, 0);
        }
        assertEquals(0, shrinks);
    }
}
