package kv.simulation.member;

import static kv.simulation.member.QueueFixture.NAME;
import static kv.simulation.member.QueueFixture.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.RangeRequest;
import kv.api.pb.etcdserverpb.TxnRequest;
import kv.api.pb.mvccpb.KeyValue;
import kv.api.pb.v3electionpb.CampaignRequest;
import kv.api.pb.v3lockpb.LockRequest;
import kv.api.service.ElectionService;
import kv.api.service.LockService;
import kv.member.call.CleanUpCall;
import kv.simulation.member.QueueFixture.HeldRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The client with lease 2 gives up a `Lock` or `Campaign`, and calls again. The requests of its
/// two calls arrive in the order that each test chooses. The client with lease 1 holds the lock at
/// first.
class QueueRetryTest {

    private QueueFixture queue;

    private enum Kind { LOCK, CAMPAIGN }

    @BeforeEach
    void start() throws Exception {
        queue = new QueueFixture();
        assertEquals("", ask(Kind.LOCK, 1).refusal());
    }

    @ParameterizedTest
    @EnumSource
    void aLateCleanUpSparesTheKeyThatTheRetryWasGranted(Kind kind) {
        HeldRequest cleanUp = giveUp(await(kind));
        queue.delete("k/1");
        assertEquals("", ask(kind, 2).refusal());

        cleanUp.arrive().run();

        assertEquals(List.of("k/2"), queue.keys());
    }

    @ParameterizedTest
    @EnumSource
    void aLateCleanUpSparesTheGrantedKeyAlsoIfItsHistoryIsCompacted(Kind kind) {
        HeldRequest cleanUp = giveUp(await(kind));
        queue.delete("k/1");
        queue.compact();
        assertEquals("", ask(kind, 2).refusal());

        cleanUp.arrive().run();

        assertEquals(List.of("k/2"), queue.keys());
    }

    @ParameterizedTest
    @EnumSource
    void aLateCleanUpLeavesTheRetryInItsPlace(Kind kind) {
        HeldRequest cleanUp = giveUp(await(kind));
        ServedCall retry = await(kind);

        cleanUp.arrive().run();
        queue.settle();
        queue.delete("k/1");

        assertEquals("", retry.refusal());
    }

    /// The first call has travelled slowly, so it adopts the key of its own retry.
    @ParameterizedTest
    @EnumSource
    void aCancelledCallThatArrivesAfterItsRetrySparesTheGrantedKey(Kind kind) {
        ServedCall retry = await(kind);
        HeldRequest cleanUp = giveUp(await(kind));
        queue.delete("k/1");
        assertEquals("", retry.refusal());

        cleanUp.arrive().run();

        assertEquals(List.of("k/2"), queue.keys());
    }

    @ParameterizedTest
    @EnumSource
    void aRetryThatGivesUpTooLeavesTheQueue(Kind kind) {
        HeldRequest cleanUp = giveUp(await(kind));
        ServedCall retry = await(kind);
        cleanUp.arrive().run();
        queue.settle();

        retry.leave();

        assertEquals(List.of("k/1"), queue.keys());
    }

    @ParameterizedTest
    @EnumSource
    void aRetryThatGivesUpDuringItsClaimLeavesTheQueue(Kind kind) {
        giveUp(await(kind));
        holdNextClaim();
        ServedCall retry = await(kind);
        queue.takeHeld().arrive().run();
        queue.runUntilWritten();

        retry.leave();

        assertEquals(List.of("k/1"), queue.keys());
    }

    @ParameterizedTest
    @EnumSource
    void theLateCleanUpOfARetryLeavesTheNextRetryInItsPlace(Kind kind) {
        giveUp(await(kind));
        HeldRequest cleanUp = giveUp(await(kind));
        await(kind);

        cleanUp.arrive().run();

        assertEquals(List.of("k/1", "k/2"), queue.keys());
    }

    @ParameterizedTest
    @EnumSource
    void aCleanUpRemovesAKeyThatHasBecomeFirstIfNobodyHasAdoptedIt(Kind kind) {
        HeldRequest cleanUp = giveUp(await(kind));
        queue.delete("k/1");

        cleanUp.arrive().run();

        assertEquals(List.of(), queue.keys());
    }

    @ParameterizedTest
    @EnumSource
    void aRetryWhoseKeyIsRemovedBeforeItsClaimQueuesAgain(Kind kind) {
        HeldRequest cleanUp = giveUp(await(kind));
        queue.delete("k/1");
        holdNextClaim();
        ServedCall retry = await(kind);
        HeldRequest claim = queue.takeHeld();
        ServedCall third = ask(kind, 3);

        cleanUp.arrive().run();
        queue.settle();
        claim.arrive().run();
        queue.settle();

        assertEquals("", third.refusal());
        assertFalse(retry.ended());
        queue.delete("k/3");
        assertEquals("", retry.refusal());
    }

    @ParameterizedTest
    @EnumSource
    void aClientThatAsksAgainForAnUncontendedLockMakesNoRevision(Kind kind) {
        queue.put("other", "", 0);
        long before = queue.revision();

        assertEquals("", ask(kind, 1).refusal());
        assertEquals(before, queue.revision());
    }

    @Test
    void aLockKeepsTheValueAndTheLeaseOfTheKeyThatItAdopts() {
        queue.put("k/2", "note", 3);
        await(Kind.LOCK);

        KeyValue adopted = queue.rows().getLast();
        assertEquals(List.of(text("note"), 3L, 2L),
                List.of(adopted.getValue(), adopted.getLease(), adopted.getVersion()));
    }

    /// A `Proclaim` that names no lease moves the key to one that nobody renews.
    @Test
    void aCampaignWithANewValueAttachesTheKeyToItsLeaseAsInEtcd() {
        queue.put("k/2", "proclaimed", 3);
        await(Kind.CAMPAIGN);

        assertEquals(2, queue.rows().getLast().getLease());
    }

    @Test
    void aLockThatFailsWhileItWaitsRemovesItsKey() {
        failWhileWaiting(Kind.LOCK);

        assertEquals(List.of("k/1"), queue.keys());
    }

    @Test
    void aCampaignThatFailsWhileItWaitsLeavesItsKeyAsInEtcd() {
        failWhileWaiting(Kind.CAMPAIGN);

        assertEquals(List.of("k/1", "k/2"), queue.keys());
    }

    @ParameterizedTest
    @EnumSource
    void aCallThatWasGrantedKeepsItsKeyWhenItsClientDisconnects(Kind kind) {
        ServedCall call = await(kind);
        queue.delete("k/1");
        assertEquals("", call.refusal());

        call.leave();

        assertEquals(List.of("k/2"), queue.keys());
    }

    /// A retry of this call would adopt the key without a write, so this call must never reach a
    /// clean-up.
    @ParameterizedTest
    @EnumSource
    void aCallWhoseKeyIsFirstFromItsCreationIsGrantedWithoutAnotherStep(Kind kind) {
        queue.delete("k/1");
        queue.holdNext((_, request) -> request instanceof RangeRequest);

        assertEquals("", ask(kind, 2).refusal());
    }

    private void failWhileWaiting(Kind kind) {
        queue.holdNext((_, request) -> request instanceof RangeRequest);
        ServedCall call = await(kind);
        queue.takeHeld().reply().fail(new KvException(ErrorCode.TIMEOUT));
        queue.settle();
        assertEquals(ErrorCode.TIMEOUT.text(), call.refusal());
    }

    private void holdNextClaim() {
        queue.holdNext((_, request) ->
                request instanceof TxnRequest txn && txn.getFailureCount() == 0);
    }

    /// Cancels a call, and returns the held-back request that would delete its key.
    private HeldRequest giveUp(ServedCall call) {
        queue.holdNext((context, _) -> context instanceof CleanUpCall);
        call.leave();
        return queue.takeHeld();
    }

    private ServedCall await(Kind kind) {
        ServedCall call = ask(kind, 2);
        assertFalse(call.ended(), call.refusal());
        return call;
    }

    private ServedCall ask(Kind kind, long lease) {
        return kind == Kind.LOCK
                ? queue.call(queue.locks(), LockService::lock,
                        LockRequest.newBuilder().setName(NAME).setLease(lease).build())
                : queue.call(queue.elections(), ElectionService::campaign,
                        CampaignRequest.newBuilder().setName(NAME).setLease(lease).build());
    }
}
