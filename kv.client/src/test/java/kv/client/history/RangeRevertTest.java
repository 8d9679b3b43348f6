package kv.client.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.client.keys.KeyRange;
import kv.client.keys.MemoryKeys;
import org.junit.jupiter.api.Test;

class RangeRevertTest {

    private static final long LIVE_LEASE = 1;
    private static final long ENDED_LEASE = 2;

    private final MemoryKeys keys = new MemoryKeys();

    private void delete(String... names) {
        for (String name : names) {
            keys.txn(TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder()
                    .setRequestDeleteRange(DeleteRangeRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8(name)))).build());
        }
    }

    private void lease(String name, long lease) {
        keys.txn(TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestPut(
                PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(name)).setLease(lease)))
                .build());
    }

    private RangeRevert revert(long from, long to, boolean permanent) {
        return new RangeRevert(keys, KeyRange.prefix(ByteString.copyFromUtf8("/")),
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
        delete("/gone");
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
        delete("/a");
        keys.put("/b=2", "/c=2", "/d=2");
        RangeRevert revert = revert(2, 0, false);
        keys.put("/a=3", "/b=3", "/d=3", "/e=3");
        delete("/c");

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
        lease("/detached", LIVE_LEASE);
        lease("/ended", ENDED_LEASE);
        lease("/living", LIVE_LEASE);
        lease("/moved", LIVE_LEASE);
        long from = keys.revision();
        delete("/ended", "/living");
        lease("/detached", 0);
        lease("/moved", 3);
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
