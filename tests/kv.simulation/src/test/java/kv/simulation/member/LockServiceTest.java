package kv.simulation.member;

import static kv.simulation.member.LockQueueFixture.NAME;
import static kv.simulation.member.LockQueueFixture.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.StatusCode;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.RangeResponse;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.etcdserverpb.WatchResponse;
import kv.api.pb.v3lockpb.LockRequest;
import kv.api.pb.v3lockpb.UnlockRequest;
import kv.api.service.LockService;
import kv.member.call.CleanUpCall;
import kv.simulation.member.LockQueueFixture.HeldRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// How a `Lock` call waits and ends. The client with lease 1 holds the lock at first.
class LockServiceTest {

    private LockQueueFixture queue;

    @BeforeEach
    void start() throws Exception {
        queue = new LockQueueFixture();
        assertEquals("", lock(1).refusal());
    }

    @Test
    void anUnlockPassesTheLockOn() {
        ServedCall second = lock(2);
        assertFalse(second.ended());

        assertEquals("", queue.call(queue.locks(), LockService::unlock,
                UnlockRequest.newBuilder().setKey(text("k/1")).build()).refusal());

        assertEquals("", second.refusal());
    }

    /// etcd's client library must find the same key.
    @Test
    void theKeyHasTheLeaseInSignedHexadecimal() {
        queue.grant(-255);
        lock(-255);

        assertEquals(List.of("k/-ff", "k/1"), queue.keys());
    }

    @Test
    void aCallWithoutALeaseGetsOneSoThatItsKeyEnds() {
        queue.holdNext((_, request) -> request instanceof TxnRequest txn
                && txn.getSuccess(0).getRequestPut().getLease() != 0);
        lock(0);

        assertTrue(queue.hasHeldRequest());
    }

    @Test
    void aWaiterWatchesOnlyTheDeletionOfTheKeyBeforeIt() {
        queue.put("k/2", "", 2);
        ServedCall third = lock(3);
        queue.put("k/2", "changed", 2);
        queue.delete("k/2");

        assertEquals(List.of(queue.watches().get(1)), queue.openWatches());
        third.leave();
        assertEquals(List.of(), queue.openWatches());
    }

    @Test
    void aWatchWhoseLoginHasEndedIsReplaced() {
        ServedCall second = lock(2);
        queue.watches().getFirst().responses().fail(new KvException(StatusCode.UNAVAILABLE,
                "etcdserver: authentication was enabled or the password was changed;"
                        + " log in and watch again"));

        assertEquals(queue.openWatches(), queue.watches().subList(1, 2));
        queue.delete("k/1");
        assertEquals("", second.refusal());
    }

    @Test
    void aWatchThatHasDoneItsJobFailsNoWaiter() {
        queue.put("k/2", "", 2);
        ServedCall third = lock(3);
        queue.delete("k/2");

        var earlier = queue.watches().getFirst().responses();
        earlier.next(WatchResponse.newBuilder().setCanceled(true).setCancelReason("late").build());
        earlier.fail(new KvException(ErrorCode.CANCELED));
        queue.delete("k/1");

        assertEquals("", third.refusal());
    }

    @Test
    void aCallThatIsCancelledDuringAReadBeginsNoWatch() {
        queue.holdNext((_, request) -> request instanceof RangeRequest);
        ServedCall call = lock(2);
        HeldRequest read = queue.takeHeld();
        call.leave();

        read.reply().complete(queue.read());

        assertEquals(List.of(), queue.openWatches());
    }

    /// The cancelled call's clean-up is under way, so the call must not be granted the lock.
    @ParameterizedTest
    @ValueSource(strings = {"found", "missing", "error"})
    void aCallThatIsCancelledDuringItsLastReadGetsNoResponse(String result) {
        ServedCall call = lock(2);
        queue.holdNext((_, request) ->
                request instanceof RangeRequest range && range.getRangeEnd().isEmpty());
        queue.delete("k/1");
        HeldRequest read = queue.takeHeld();
        RangeResponse found = queue.read();
        call.leave();

        switch (result) {
            case "found" -> read.reply().complete(found);
            case "missing" -> read.reply().complete(RangeResponse.getDefaultInstance());
            default -> read.reply().fail(new KvException(ErrorCode.CANCELED));
        }

        assertEquals(List.of(), queue.keys());
        assertFalse(call.ended());
    }

    @Test
    void aCallThatHasWrittenNothingDoesNotCleanUp() {
        queue.holdNext((_, request) -> request instanceof TxnRequest);
        ServedCall call = lock(1);
        queue.takeHeld();
        queue.holdNext((context, _) -> context instanceof CleanUpCall);

        call.leave();

        assertFalse(queue.hasHeldRequest());
    }

    private ServedCall lock(long lease) {
        return queue.call(queue.locks(), LockService::lock,
                LockRequest.newBuilder().setName(NAME).setLease(lease).build());
    }
}
