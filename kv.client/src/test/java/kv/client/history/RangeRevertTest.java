package kv.client.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import kv.api.KvException;
import kv.client.keys.KeyRange;
import kv.client.keys.MemoryKeys;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RangeRevertTest {

    private static final long LIVE_LEASE = 1;
    private static final long ENDED_LEASE = 2;

    private final MemoryKeys keys = new MemoryKeys();

    private RangeRevert revert(long from, long to, boolean permanent) {
        return new RangeRevert(keys, keys, KeyRange.prefix(ByteString.copyFromUtf8("/")),
                new RevisionPeriod(from, to),
                new LeaseRestorePolicy(id -> id != ENDED_LEASE, permanent), 128);
    }

    private static List<String> run(RangeRevert revert) {
        List<String> effects = new ArrayList<>();
        revert.run(outcome -> effects.add(outcome.key().toStringUtf8() + " " + outcome.effect()));
        return effects;
    }

    @Test
    void restoresSetsBackAndDeletesOnlyInTheRange() {
        keys.put("/gone=1", "/same=1", "/set=1", "other=1");
        keys.delete("/gone");
        keys.put("/new=2", "/set=2", "other=2");
        RangeRevert revert = revert(2, 0, false);

        revert.preview(result -> { });
        assertEquals(4, keys.revision());
        assertEquals(List.of("/gone RESTORED", "/new DELETED", "/set REVERTED"), run(revert));
        assertEquals(List.of("/gone=1", "/same=1", "/set=1", "other=2"), keys.texts());
        assertEquals(List.of("/gone SAME", "/new SAME", "/set SAME"), run(revert));
    }

    @Test
    void leavesEveryKindOfLaterChange() {
        keys.put("/a=1", "/b=1", "/c=1");
        keys.delete("/a");
        keys.put("/b=2", "/c=2", "/d=2");
        RangeRevert revert = revert(2, 0, false);
        keys.put("/a=3", "/b=3", "/d=3", "/e=3");
        keys.delete("/c");

        assertEquals(List.of("/a CONFLICT", "/b CONFLICT", "/c CONFLICT", "/d CONFLICT"),
                run(revert));
        assertEquals(List.of("/a=3", "/b=3", "/d=3", "/e=3"), keys.texts());
    }

    @Test
    void leavesAChangeBetweenItsReadAndItsWrite() {
        keys.put("/a=1", "/b=1").put("/a=2", "/b=2");
        keys.beforeTransaction(() -> {
            if (keys.transactions() == 1) {
                keys.put("/b=3");
            }
        });

        assertEquals(List.of("/a REVERTED", "/b CONFLICT"), run(revert(2, 3, false)));
        assertEquals(List.of("/a=1", "/b=3"), keys.texts());
    }

    @Test
    void attachesLeasesThatExistAndLeavesOutKeysOfEndedOnes() {
        keys.putLeased("/detached", LIVE_LEASE);
        keys.putLeased("/ended", ENDED_LEASE);
        keys.putLeased("/living", LIVE_LEASE);
        keys.putLeased("/moved", LIVE_LEASE);
        long from = keys.revision();
        keys.delete("/ended", "/living");
        keys.putLeased("/detached", 0);
        keys.putLeased("/moved", 3);
        long to = keys.revision();

        assertEquals(List.of("/detached REVERTED", "/ended EXPIRED", "/living RESTORED",
                "/moved SAME"), run(revert(from, to, false)));
        assertEquals(LIVE_LEASE, keys.get("/detached").getLease());
        assertEquals(LIVE_LEASE, keys.get("/living").getLease());
        assertEquals(3, keys.get("/moved").getLease());
        assertEquals(0, keys.get("/ended").getModRevision());
        assertTrue(run(revert(from, to, true)).contains("/ended RESTORED"));
        assertEquals(0, keys.get("/ended").getLease());
    }

    /// The second transaction writes; before the first, the history has not been read.
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void leavesAKeyThatWasWrittenAndDeletedAfterThePeriod(int transaction) {
        keys.put("/a=1", "/b=1").delete("/a", "/b");
        RangeRevert revert = revert(2, 3, false);
        revert.preview(result -> { });
        keys.beforeTransaction(transaction, () -> keys.put("/a=2").delete("/a"));

        assertEquals(List.of("/a CONFLICT", "/b RESTORED"), run(revert));
        assertEquals(List.of("/b=1"), keys.texts());
        assertEquals(transaction == 1 ? 6 : 7, keys.revision(), "written only after a race");
    }

    @Test
    void neitherRestoresNorDeletesNorSetsBackTheKeyOfALock() {
        keys.putLeased("/lock/1", LIVE_LEASE).putLeased("/lock/2", ENDED_LEASE)
                .put("/vote/3=old");
        long from = keys.revision();
        keys.delete("/lock/1", "/lock/2").putLeased("/lock/4", 4).putLeased("/vote/3", 3);

        assertEquals(List.of("/lock/1 LOCK", "/lock/2 LOCK", "/lock/4 LOCK", "/vote/3 LOCK"),
                run(revert(from, 0, true)));
        assertEquals(List.of("/lock/4=", "/vote/3="), keys.texts());
    }

    @Test
    void writesBeforeItHasReadAllKeys() {
        keys.put(IntStream.range(1_000, 2_000).mapToObj(i -> "/" + i + "=1")
                .toArray(String[]::new));
        List<Integer> reads = new ArrayList<>();

        revert(1, 2, false).run(result -> reads.add(keys.ranges()));

        assertEquals(List.of(), keys.texts());
        assertEquals(2 + 8, keys.revision());
        assertTrue(reads.getFirst() < 140, "two pages and one batch: " + reads.getFirst());
    }

    @Test
    void keepsTransactionsBelowTheLimitOfRequests() {
        String large = "x".repeat(1_200_000);
        keys.put("/a=" + large, "/b=" + large).put("/a=", "/b=");

        run(revert(2, 3, false));

        assertEquals(4, keys.get("/a").getModRevision());
        assertEquals(5, keys.get("/b").getModRevision());
    }

    @Test
    void refusesAPeriodThatEndsBeforeItBegins() {
        assertThrows(KvException.class, () -> revert(3, 2, false));
    }
}
