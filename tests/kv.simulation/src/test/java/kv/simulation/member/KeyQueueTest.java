package kv.simulation.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.protobuf.ByteString;
import java.util.List;
import kv.api.pb.etcdserverpb.DeleteRangeRequest;
import kv.api.pb.etcdserverpb.LeaseGrantRequest;
import kv.api.pb.etcdserverpb.LeaseRevokeRequest;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.v3electionpb.CampaignRequest;
import kv.api.pb.v3lockpb.LockRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests clients of a lock or an election that lose their place in the queue, or give up. The
/// clients are not the root user.
class KeyQueueTest {

    private static final ByteString NAME = ByteString.copyFromUtf8("k");
    private static final int TURNS = 300;

    private final SimulatedMember world = new SimulatedMember(1, "--auth-token-ttl", "100000");
    private final MemberUsers users = new MemberUsers(world);
    private String token;

    private enum CallType {
        LOCK("mutex: session is expired"),
        CAMPAIGN("election: not leader");

        private final String lostPlaceError;

        CallType(String lostPlaceError) {
            this.lostPlaceError = lostPlaceError;
        }
    }

    @BeforeEach
    void start() throws Exception {
        world.start();
        users.connect();
        users.add();
        token = users.logIn("ann");
        for (long lease = 1; lease <= 3; lease++) {
            assertEquals("", users.call("etcdserverpb.Lease/LeaseGrant",
                    LeaseGrantRequest.newBuilder().setID(lease).setTTL(100_000).build(), token));
        }
    }

    @ParameterizedTest
    @EnumSource
    void aWaiterWhoseLeaseHasEndedDoesNotWin(CallType kind) throws Exception {
        assertEquals("", users.end(ask(kind, 1)));
        ServedCall second = askAndExpectWait(kind, 2);
        ServedCall third = askAndExpectWait(kind, 3);
        revoke(2);
        revoke(1);

        assertEquals(kind.lostPlaceError, users.end(second));
        assertEquals("", users.end(third));
    }

    @ParameterizedTest
    @EnumSource
    void aWaiterWhoseKeyWasCreatedAgainBehindAnotherDoesNotWin(CallType kind) throws Exception {
        assertEquals("", users.end(ask(kind, 1)));
        ServedCall second = askAndExpectWait(kind, 2);
        ServedCall third = askAndExpectWait(kind, 3);
        assertEquals("", users.call("etcdserverpb.KV/DeleteRange", DeleteRangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("k/2")).build(), token));
        askAndExpectWait(kind, 2);
        revoke(1);

        assertEquals(kind.lostPlaceError, users.end(second));
        assertEquals("", users.end(third));
        assertEquals(List.of("k/2", "k/3"), keys());
    }

    @ParameterizedTest
    @EnumSource
    void aWaiterThatGivesUpLeavesTheQueue(CallType kind) throws Exception {
        assertEquals("", users.end(ask(kind, 1)));
        ServedCall second = askAndExpectWait(kind, 2);
        assertEquals(List.of("k/1", "k/2"), keys());
        second.leave();

        assertEquals(List.of("k/1"), keys());
    }

    @ParameterizedTest
    @EnumSource
    void aClientThatGivesUpAtOnceNeverEntersTheQueue(CallType kind) throws Exception {
        long before = queue().getHeader().getRevision();
        ask(kind, 1).leave();

        assertEquals(before, queue().getHeader().getRevision());
    }

    /// The client gives up while its entry is on its way, as on a slow disk, and asks again.
    @ParameterizedTest
    @EnumSource
    void aCancelledCallDoesNotDeleteTheKeyOfItsRetry(CallType kind) throws Exception {
        giveUpWithTheKeyCreated(kind, 1);
        assertEquals("", users.end(ask(kind, 1)));

        assertEquals(List.of("k/1"), keys());
    }

    @ParameterizedTest
    @EnumSource
    void aCancelledCallWithoutALeaseLeavesNoKey(CallType kind) throws Exception {
        giveUpWithTheKeyCreated(kind, 0);

        assertEquals(List.of(), keys());
    }

    /// Cancels a call after its key was created, but before the call has learned of that.
    private void giveUpWithTheKeyCreated(CallType kind, long lease) throws Exception {
        ServedCall call = ask(kind, lease);
        while (world.member().state().store().view().keyCount() == 0) {
            world.turn();
        }
        assertFalse(call.ended());
        call.leave();
    }

    private ServedCall ask(CallType kind, long lease) throws Exception {
        ServedCall call = new ServedCall(world, token);
        if (kind == CallType.LOCK) {
            users.start("v3lockpb.Lock/Lock",
                    LockRequest.newBuilder().setName(NAME).setLease(lease).build(), call);
        } else {
            users.start("v3electionpb.Election/Campaign",
                    CampaignRequest.newBuilder().setName(NAME).setLease(lease).build(), call);
        }
        return call;
    }

    private ServedCall askAndExpectWait(CallType kind, long lease) throws Exception {
        ServedCall call = ask(kind, lease);
        runUntilIdle();
        assertFalse(call.ended(), call.refusal());
        return call;
    }

    private void revoke(long lease) throws Exception {
        assertEquals("", users.call("etcdserverpb.Lease/LeaseRevoke",
                LeaseRevokeRequest.newBuilder().setID(lease).build(), token));
    }

    private void runUntilIdle() {
        for (int turn = 0; turn < TURNS; turn++) {
            world.turn();
        }
    }

    private List<String> keys() throws Exception {
        return queue().getKvsList().stream().map(row -> row.getKey().toStringUtf8()).toList();
    }

    private RangeResponse queue() throws Exception {
        runUntilIdle();
        ServedCall call = new ServedCall(world, token);
        assertEquals("", users.call("etcdserverpb.KV/Range",
                RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("k/"))
                        .setRangeEnd(ByteString.copyFromUtf8("k0")).build(), call));
        return (RangeResponse) call.message();
    }
}
