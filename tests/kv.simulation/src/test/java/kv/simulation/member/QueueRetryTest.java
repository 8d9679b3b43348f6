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
import kv.api.pb.mvccpb.KeyValue;
import kv.api.pb.v3electionpb.CampaignRequest;
import kv.api.pb.v3lockpb.LockRequest;
import kv.api.service.ElectionService;
import kv.api.service.LockService;
import kv.member.call.CleanUpCall;
import kv.member.call.UndoableCall;
import kv.simulation.member.LockQueueFixture.HeldRequest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// The client with lease 2 gives up a `Lock` or `Campaign`, and calls again. The requests of its
/// two calls arrive in the order that each test chooses. The client with lease 1 holds the lock at
/// first.
class QueueRetryTest {

    private LockQueueFixture queue;

    private enum CallType { LOCK, CAMPAIGN }

    @BeforeEach
    void start() throws Exception {
        queue = new LockQueueFixture();
        assertEquals("", ask(CallType.LOCK, 1).refusal());
    }

    @ParameterizedTest
    @EnumSource
    void aReadThatFailsBecauseTheClientHasLeftIsFollowedByTheCleanUp(CallType kind) {
        queue.holdNext((_, request) -> request instanceof RangeRequest);
        ServedCall call = askAndExpectWait(kind);
        HeldRequest read = queue.takeHeld();

        call.leaveUnnoticed();
        read.delivery().run();

        assertEquals(List.of("k/1"), queue.keys());
    }

    @ParameterizedTest
    @EnumSource
    void aLateCleanUpSparesTheKeyThatTheRetryWasGranted(CallType kind) {
        HeldRequest cleanUp = giveUp(askAndExpectWait(kind));
        queue.delete("k/1");
        assertEquals("", ask(kind, 2).refusal());

        cleanUp.delivery().run();

        assertEquals(List.of("k/2"), queue.keys());
    }

    @ParameterizedTest
    @EnumSource
    void aLateCleanUpSparesTheGrantedKeyAlsoIfItsHistoryIsCompacted(CallType kind) {
        HeldRequest cleanUp = giveUp(askAndExpectWait(kind));
        queue.delete("k/1");
        queue.compact();
        assertEquals("", ask(kind, 2).refusal());

        cleanUp.delivery().run();

        assertEquals(List.of("k/2"), queue.keys());
    }

    @ParameterizedTest
    @EnumSource
    void aLateCleanUpLeavesTheRetryInItsPlace(CallType kind) {
        HeldRequest cleanUp = giveUp(askAndExpectWait(kind));
        ServedCall retry = askAndExpectWait(kind);

        cleanUp.delivery().run();
        queue.runUntilIdle();
        queue.delete("k/1");

        assertEquals("", retry.refusal());
    }

    /// The first call has travelled slowly, so it adopts the key of its own retry.
    @ParameterizedTest
    @EnumSource
    void aCancelledCallThatArrivesAfterItsRetrySparesTheGrantedKey(CallType kind) {
        ServedCall retry = askAndExpectWait(kind);
        HeldRequest cleanUp = giveUp(askAndExpectWait(kind));
        queue.delete("k/1");
        assertEquals("", retry.refusal());

        cleanUp.delivery().run();

        assertEquals(List.of("k/2"), queue.keys());
    }

    @ParameterizedTest
    @EnumSource
    void aRetryThatGivesUpJustAsItsTurnComesLeavesTheQueue(CallType kind) {
        giveUp(askAndExpectWait(kind));
        HeldRequest cleanUp = giveUp(askAndExpectWait(kind));
        queue.delete("k/1");

        cleanUp.delivery().run();

        assertEquals(List.of(), queue.keys());
    }

    /// An earlier call may wait at an etcd member, which grants the key without a write.
    @Test
    void besideEtcdARetrySparesItsKeyIfThatHasBecomeFirst() {
        queue.runBesideEtcd();
        giveUp(askAndExpectWait(CallType.LOCK));
        HeldRequest cleanUp = giveUp(askAndExpectWait(CallType.LOCK));
        queue.delete("k/1");

        cleanUp.delivery().run();

        assertEquals(List.of("k/2"), queue.keys());
    }

    @ParameterizedTest
    @EnumSource
    void aCallThatClaimsAGrantedKeyAndGivesUpSparesIt(CallType kind) {
        askAndExpectWait(kind);
        queue.delete("k/1");
        holdNextClaim();
        ServedCall late = askAndExpectWait(kind);
        queue.takeHeld().delivery().run();
        queue.runUntilWritten();

        late.leave();

        assertEquals(List.of("k/2"), queue.keys());
    }

    @ParameterizedTest
    @EnumSource
    void aCallWritesItsKeyAtItsTurnOnlyIfAnotherHasWrittenIt(CallType kind) {
        askAndExpectWait(kind);
        ServedCall third = ask(kind, 3);
        queue.put("k/3", "note", 3);
        queue.delete("k/1");
        assertEquals(1, queue.rows().getFirst().getVersion());
        queue.delete("k/2");

        assertEquals("", third.refusal());
        KeyValue claimed = queue.rows().getFirst();
        assertEquals(List.of(text("note"), 3L), List.of(claimed.getValue(), claimed.getVersion()));
    }

    @ParameterizedTest
    @EnumSource
    void aRetryThatGivesUpTooLeavesTheQueue(CallType kind) {
        HeldRequest cleanUp = giveUp(askAndExpectWait(kind));
        ServedCall retry = askAndExpectWait(kind);
        cleanUp.delivery().run();
        queue.runUntilIdle();

        retry.leave();

        assertEquals(List.of("k/1"), queue.keys());
    }

    @ParameterizedTest
    @EnumSource
    void aRetryThatGivesUpDuringItsClaimLeavesTheQueue(CallType kind) {
        giveUp(askAndExpectWait(kind));
        holdNextClaim();
        ServedCall retry = askAndExpectWait(kind);
        queue.takeHeld().delivery().run();
        queue.runUntilWritten();

        retry.leave();

        assertEquals(List.of("k/1"), queue.keys());
    }

    @ParameterizedTest
    @EnumSource
    void theLateCleanUpOfARetryLeavesTheNextRetryInItsPlace(CallType kind) {
        giveUp(askAndExpectWait(kind));
        HeldRequest cleanUp = giveUp(askAndExpectWait(kind));
        askAndExpectWait(kind);

        cleanUp.delivery().run();

        assertEquals(List.of("k/1", "k/2"), queue.keys());
    }

    @ParameterizedTest
    @EnumSource
    void aCleanUpRemovesAKeyThatHasBecomeFirstIfNobodyHasAdoptedIt(CallType kind) {
        HeldRequest cleanUp = giveUp(askAndExpectWait(kind));
        queue.delete("k/1");

        cleanUp.delivery().run();

        assertEquals(List.of(), queue.keys());
    }

    @ParameterizedTest
    @EnumSource
    void aRetryWhoseKeyIsRemovedBeforeItsClaimQueuesAgain(CallType kind) {
        HeldRequest cleanUp = giveUp(askAndExpectWait(kind));
        queue.delete("k/1");
        holdNextClaim();
        ServedCall retry = askAndExpectWait(kind);
        HeldRequest claim = queue.takeHeld();
        ServedCall third = ask(kind, 3);

        cleanUp.delivery().run();
        queue.runUntilIdle();
        claim.delivery().run();
        queue.runUntilIdle();

        assertEquals("", third.refusal());
        assertFalse(retry.ended());
        queue.delete("k/3");
        assertEquals("", retry.refusal());
    }

    @ParameterizedTest
    @EnumSource
    void aClientThatAsksAgainForAnUncontendedLockMakesNoRevision(CallType kind) {
        queue.put("other", "", 0);
        long before = queue.revision();

        assertEquals("", ask(kind, 1).refusal());
        assertEquals(before, queue.revision());
    }

    @Test
    void aLockKeepsTheValueAndTheLeaseOfTheKeyThatItAdopts() {
        queue.put("k/2", "note", 3);
        askAndExpectWait(CallType.LOCK);

        KeyValue adopted = queue.rows().getLast();
        assertEquals(List.of(text("note"), 3L, 2L),
                List.of(adopted.getValue(), adopted.getLease(), adopted.getVersion()));
    }

    /// A `Proclaim` that names no lease moves the key to one that nobody renews.
    @Test
    void aCampaignWithANewValueAttachesTheKeyToItsLeaseAsInEtcd() {
        queue.put("k/2", "proclaimed", 3);
        askAndExpectWait(CallType.CAMPAIGN);

        assertEquals(2, queue.rows().getLast().getLease());
    }

    @ParameterizedTest
    @EnumSource
    void aCallThatFailsWhileItWaitsRemovesItsKey(CallType kind) {
        queue.holdNext((_, request) -> request instanceof RangeRequest);
        ServedCall call = askAndExpectWait(kind);
        queue.takeHeld().reply().fail(new KvException(ErrorCode.TIMEOUT));
        queue.runUntilIdle();

        assertEquals(ErrorCode.TIMEOUT.text(), call.refusal());
        assertEquals(List.of("k/1"), queue.keys());
    }

    @ParameterizedTest
    @EnumSource
    void aCallThatGivesUpDuringItsFirstWriteLeavesTheQueue(CallType kind) {
        queue.holdNext((context, _) -> context instanceof UndoableCall);
        ServedCall call = askAndExpectWait(kind);
        queue.takeHeld().delivery().run();
        queue.runUntilWritten();

        call.leave();

        assertEquals(List.of("k/1"), queue.keys());
    }

    /// The earlier call's clean-up never arrives, as if its member had died.
    @ParameterizedTest
    @EnumSource
    void aRetryThatGivesUpBeforeItsClaimLeavesTheQueue(CallType kind) {
        giveUp(askAndExpectWait(kind));
        holdNextClaim();
        ServedCall retry = askAndExpectWait(kind);

        retry.leave();

        assertEquals(List.of("k/1"), queue.keys());
    }

    @ParameterizedTest
    @EnumSource
    void aCallWhoseClientLeavesJustBeforeTheGrantLeavesTheQueue(CallType kind) {
        ServedCall call = askAndExpectWait(kind);
        queue.holdNext((_, request) ->
                request instanceof RangeRequest range && range.getRangeEnd().isEmpty());
        queue.delete("k/1");
        HeldRequest lastRead = queue.takeHeld();
        RangeResponse found = queue.read();

        call.leaveUnnoticed();
        lastRead.reply().complete(found);

        assertEquals(List.of(), queue.keys());
    }

    @ParameterizedTest
    @CsvSource({"etcdserver: request timed out, true", "context deadline exceeded, true",
        "'etcdserver: request timed out, possibly due to connection lost', true",
        "etcdserver: server stopped, false"})
    void aCleanUpIsRepeatedAfterATimeout(String error, boolean repeated) {
        HeldRequest cleanUp = giveUp(askAndExpectWait(CallType.LOCK));

        cleanUp.reply().fail(new KvException(StatusCode.UNAVAILABLE, error));

        assertTrue(((CleanUpCall) cleanUp.call()).mayArriveLate());
        assertEquals(repeated ? List.of("k/1") : List.of("k/1", "k/2"), queue.keys());
    }

    /// A retry at an etcd member adopts the key without a write.
    @Test
    void besideEtcdACleanUpNeverArrivesLate() {
        queue.runBesideEtcd();
        HeldRequest cleanUp = giveUp(askAndExpectWait(CallType.LOCK));

        cleanUp.reply().fail(new KvException(ErrorCode.TIMEOUT));

        assertFalse(((CleanUpCall) cleanUp.call()).mayArriveLate());
        assertEquals(List.of("k/1", "k/2"), queue.keys());
    }

    @ParameterizedTest
    @EnumSource
    void aCallThatWasGrantedKeepsItsKeyWhenItsClientDisconnects(CallType kind) {
        ServedCall call = askAndExpectWait(kind);
        queue.delete("k/1");
        assertEquals("", call.refusal());

        call.leave();

        assertEquals(List.of("k/2"), queue.keys());
    }

    /// A retry of this call would adopt the key without a write, so this call must never reach a
    /// clean-up.
    @ParameterizedTest
    @EnumSource
    void aCallWhoseKeyIsFirstFromItsCreationIsGrantedWithoutAnotherStep(CallType kind) {
        queue.delete("k/1");
        queue.holdNext((_, request) -> request instanceof RangeRequest);

        assertEquals("", ask(kind, 2).refusal());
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

    private ServedCall askAndExpectWait(CallType kind) {
        ServedCall call = ask(kind, 2);
        assertFalse(call.ended(), call.refusal());
        return call;
    }

    private ServedCall ask(CallType kind, long lease) {
        return kind == CallType.LOCK
                ? queue.call(queue.locks(), LockService::lock,
                        LockRequest.newBuilder().setName(NAME).setLease(lease).build())
                : queue.call(queue.elections(), ElectionService::campaign,
                        CampaignRequest.newBuilder().setName(NAME).setLease(lease).build());
    }
}
