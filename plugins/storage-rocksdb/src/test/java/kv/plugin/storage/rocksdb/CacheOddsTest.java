package kv.plugin.storage.rocksdb;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class CacheOddsTest {

    private static final int READS = 100 * CacheOdds.SAMPLE;

    private final CacheOdds odds = new CacheOdds();

    @Test
    void looksRarelyWhileItMissesAndAlwaysOnceItHitsAgain() {
        assertEquals(READS, looks(true));
        looks(false);
        assertEquals(READS / CacheOdds.SAMPLE, looks(false));
        looks(true);
        assertEquals(READS, looks(true));
    }

    private int looks(boolean hit) {
        int looks = 0;
        for (int read = 0; read < READS; read++) {
            if (odds.worthLooking()) {
                odds.looked(hit);
                looks++;
            }
        }
        return looks;
    }
}
