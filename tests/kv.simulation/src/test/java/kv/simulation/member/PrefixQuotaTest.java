package kv.simulation.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import java.util.List;
import kv.api.ErrorCode;
import kv.api.pb.etcdserverpb.Compare;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.PutRequest;
import kv.api.pb.etcdserverpb.RequestOp;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.v3electionpb.CampaignRequest;
import kv.api.pb.v3lockpb.LockRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests which writes a member refuses. The prefix `k/` is full: two keys of 10,000 bytes each.
class PrefixQuotaTest {
    private static final int VALUE_BYTES = 9_997;

    private final SimulatedMember world = new SimulatedMember(1, "--election-timeout", "50000");
    private final MemberUsers users = new MemberUsers(world);

    @BeforeEach
    void fill() throws Exception {
        world.start();
        world.awaitReady();
        users.connect();
        define("{\"bytes\":20000}");
        assertAdmitted(put("k/a", VALUE_BYTES), put("k/b", VALUE_BYTES));
    }

    @Test
    void aFullPrefixRefusesOnlyItsGrowthAndBeforeTheLog() throws Exception {
        long index = world.member().state().store().appliedIndex();
        assertEquals("kvd: the quota of the prefix \"k/\" is exceeded: 20000 of 20000 bytes are"
                + " used, and the write adds 4; delete keys there, or raise the quota",
                users.call("etcdserverpb.KV/Put", put("k/c", 1).getRequestPut(), ""));
        assertAdmitted(put("k0", 50_000), put("k", 50_000));
        assertEquals(index + 1, world.member().state().store().appliedIndex());
        assertEquals(List.of(), world.member().state().alarms().active());

        assertAdmitted(delete("k/a", ""));
        assertAdmitted(put("k/c", VALUE_BYTES));
    }

    @Test
    void keysAreLimitedTooUnlessTheQuotaOnlyWarns() throws Exception {
        define("{\"keys\":2}");
        assertTrue(send("", put("k/c", 0)).contains("2 of 2 keys are used, and the write adds 1"));
        assertAdmitted(put("k/a", 50_000));

        define("{\"keys\":2,\"warn_only\":true}");
        assertAdmitted(put("k/c", 0));
    }

    @Test
    void aWriteThatGrowsNothingPassesFarAboveTheQuota() throws Exception {
        define("{\"bytes\":0,\"keys\":0}");

        assertAdmitted(put("k/a", VALUE_BYTES + 9_000), put("k/b", VALUE_BYTES - 9_000));
        assertAdmitted(put("k/c", VALUE_BYTES), put("k/d", VALUE_BYTES), delete("k/a", "k/c"));
        assertAdmitted(either(List.of(delete("k/c", ""), put("k/e", VALUE_BYTES)),
                List.of(delete("k/c", ""), put("k/f", VALUE_BYTES))));
        assertAdmitted(keepValue("k/d"));
    }

    @Test
    void aTransactionCountsByItsLargerBranch() throws Exception {
        define("{\"bytes\":20100}");

        assertRefused(either(List.of(), List.of(put("k/c", 98))));
        assertRefused(either(List.of(put("k/c", 1)), List.of(put("k/c", 98))));
        assertRefused(put("k/d", 50), either(List.of(put("k/c", 50)), List.of()));
        assertRefused(put("k/c", 98), either(List.of(), List.of(delete("k/a", ""))));
        assertRefused(put("k/c", 98), keepValue("k/a"));
        assertAdmitted(either(List.of(put("k/c", 97)), List.of(put("k/d", 97))));
    }

    @Test
    void aKeyFreesItsRoomOnlyOnceAndOnlyInItsPrefix() throws Exception {
        assertAdmitted(put("j", 50_000), put("l", 50_000));

        assertRefused(delete("j", "k/"), delete("k/z", "m"), put("k/c", 1));
        assertRefused(delete("k/a", ""), delete("k/a", "k/b"), put("k/c", VALUE_BYTES + 1));
        assertRefused(delete("k/b", "\0"), put("k/b", VALUE_BYTES + 1));
        assertRefused(put("k/b", 0), delete("k/b", "\0"), put("k/0", VALUE_BYTES + 1));
    }

    @Test
    void anObjectThatKeepsGrowingIsStoppedButCanStillBeMarkedAsDeleted() throws Exception {
        define("{\"bytes\":1}");
        for (int step = 1; step <= 4; step++) {
            assertAdmitted(either(List.of(put("k/a", VALUE_BYTES + step * 1_024)), List.of()));
        }
        assertRefused(put("k/a", VALUE_BYTES + 4_096 + 257));
        for (int step = 1; step <= 8; step++) {
            assertAdmitted(put("k/a", VALUE_BYTES + 4_096 + step * 256));
        }
        assertRefused(put("k/a", VALUE_BYTES + 6_144 + 33));
        assertAdmitted(put("k/a", VALUE_BYTES + 6_144 + 32));

        assertRefused(put("k/b", VALUE_BYTES + 1), put("k/c", 0));
        assertAdmitted(put("k/b", VALUE_BYTES + 4_096));
    }

    @Test
    void anUpdateWhoseComparisonFailsUsesNoAllowance() throws Exception {
        define("{\"bytes\":1}");
        assertAdmitted(either(List.of(), List.of(put("k/a", VALUE_BYTES + 4_096))));
        assertAdmitted(put("k/a", VALUE_BYTES + 4_096));
    }

    @Test
    void aSizeThatVariesPaysOnceButAShrunkKeyCannotReturn() throws Exception {
        define("{\"bytes\":1}");
        for (int renewal = 0; renewal < 10; renewal++) {
            assertAdmitted(put("k/a", VALUE_BYTES + 1_000));
            assertAdmitted(put("k/a", VALUE_BYTES));
        }
        assertAdmitted(put("k/a", 0));
        assertRefused(put("k/a", VALUE_BYTES));
    }

    @Test
    void locksAndCampaignsNeedRoom() throws Exception {
        assertEquals("", users.call("etcdserverpb.Lease/LeaseGrant",
                LeaseGrantRequest.newBuilder().setID(7).setTTL(100_000).build(), ""));

        assertQuotaError(users.call("v3lockpb.Lock/Lock",
                LockRequest.newBuilder().setName(utf8("k/lock")).setLease(7).build(), ""));
        assertQuotaError(users.call("v3electionpb.Election/Campaign",
                CampaignRequest.newBuilder().setName(utf8("k/vote")).setLease(7).build(), ""));
    }

    @Test
    void onlyACallerWhoMayWriteLearnsOfTheQuota() throws Exception {
        users.add();

        assertEquals(ErrorCode.PERMISSION_DENIED.text(), send(users.logIn("bob"), put("k/c", 1)));
        assertEquals(ErrorCode.USER_EMPTY.text(), send("", put("k/c", 1)));
        assertQuotaError(send(users.logIn("ann"), put("k/c", 1)));
    }

    @Test
    void waitingWritesHaveBoundedMemoryAlsoAfterTheirClientsHaveLeft() throws Exception {
        PutRequest large = put("k/c", 1_000_000).getRequestPut();
        String lastRefusal = null;
        for (int i = 0; i < 300 && lastRefusal == null; i++) {
            var call = new ServedCall(world, "");
            users.start("etcdserverpb.KV/Put", large, call);
            lastRefusal = call.refusal();
            call.leave();
        }
        assertEquals(ErrorCode.TOO_MANY_REQUESTS.text(), lastRefusal);

        assertAdmitted(put("k/a", VALUE_BYTES + 1));
        assertEquals(0, world.member().state().proposalRegistry().admission().usedBytes());
    }

    private void define(String json) throws Exception {
        assertEquals("", users.call("etcdserverpb.KV/Put", PutRequest.newBuilder()
                .setKey(utf8("_kvd/quotas/k/")).setValue(utf8(json)).build(), ""));
    }

    private void assertAdmitted(RequestOp... operations) throws Exception {
        assertEquals("", send("", operations));
    }

    private void assertRefused(RequestOp... operations) throws Exception {
        assertQuotaError(send("", operations));
    }

    private static void assertQuotaError(String error) {
        assertTrue(error.startsWith("kvd: the quota of the prefix \"k/\""), error);
    }

    private String send(String token, RequestOp... operations) throws Exception {
        return users.call("etcdserverpb.KV/Txn",
                TxnRequest.newBuilder().addAllSuccess(List.of(operations)).build(), token);
    }

    /// A nested transaction whose comparison holds.
    private static RequestOp either(List<RequestOp> success, List<RequestOp> failure) {
        return RequestOp.newBuilder().setRequestTxn(TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder().setKey(utf8("absent")).setVersion(0))
                .addAllSuccess(success).addAllFailure(failure)).build();
    }

    private static RequestOp put(String key, int valueBytes) {
        return RequestOp.newBuilder().setRequestPut(PutRequest.newBuilder()
                .setKey(utf8(key)).setValue(utf8("x".repeat(valueBytes)))).build();
    }

    private static RequestOp keepValue(String key) {
        return RequestOp.newBuilder().setRequestPut(
                PutRequest.newBuilder().setKey(utf8(key)).setIgnoreValue(true)).build();
    }

    private static RequestOp delete(String key, String end) {
        return RequestOp.newBuilder().setRequestDeleteRange(
                DeleteRangeRequest.newBuilder().setKey(utf8(key)).setRangeEnd(utf8(end))).build();
    }

    private static ByteString utf8(String text) {
        return ByteString.copyFromUtf8(text);
    }
}
