package kv.member.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RevisionBumpTest {

    private static final long NOW_MS = Instant.parse("2026-01-31T09:45:00.123Z").toEpochMilli();
    private static final long CLOCK = 19_201_590_012_300L;

    @ParameterizedTest
    @ValueSource(longs = {1, CLOCK - 1})
    void neverOvertakesTheClock(long known) {
        assertEquals(CLOCK, RevisionBump.target(known, NOW_MS));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, CLOCK - 1, CLOCK + 1_000_000_000, 100 * CLOCK})
    void aSecondRestoreGetsFurtherThanTheFirst(long known) {
        long first = RevisionBump.target(known, NOW_MS);
        assertTrue(first > known);
        assertTrue(RevisionBump.target(known, NOW_MS + 1000) >= first + 100);
    }

    @Test
    void aClockThatWasResetStillGivesAMargin() {
        assertEquals(CLOCK + 1_000_000_000, RevisionBump.target(CLOCK, 0));
    }

    @Test
    void onlyItsOwnCommandIsABump() throws Exception {
        byte[] entry = RevisionBump.command(CLOCK).toByteArray();
        assertEquals(CLOCK, RevisionBump.revisionIn(InternalRaftRequest.parseFrom(entry)));
        assertEquals(0, RevisionBump.revisionIn(InternalRaftRequest.getDefaultInstance()));
    }
}
