package kv.store.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import kv.api.spi.storage.EmptyEngine;
import org.junit.jupiter.api.Test;

class KeptTombstonesTest {

    private long nowNs;
    private final KeptTombstones tombstones =
            new KeptTombstones(new EmptyEngine(), -1, () -> nowNs, tombstone -> { });

    @Test
    void deletedOnesCountUntilTheirReleaseOrForAMinute() {
        tombstones.onCompaction(5, 1_000);
        tombstones.onCompaction(6, 10);

        assertEquals(1_010, tombstones.storedBytes(OptionalLong.of(5)));
        assertEquals(10, tombstones.storedBytes(OptionalLong.of(6)));
        assertEquals(1_010, tombstones.storedBytes(OptionalLong.empty()));
        nowNs += TimeUnit.MINUTES.toNanos(1);
        assertEquals(10, tombstones.storedBytes(OptionalLong.empty()));
    }
}
