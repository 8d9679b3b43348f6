package kv.member.consensus;

import static kv.member.consensus.ScriptedWrite.APPLIED;
import static kv.member.consensus.ScriptedWrite.WAITING;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import kv.api.ErrorCode;
import kv.api.service.ClientCall;
import kv.member.call.CleanUpCall;
import kv.member.consensus.ScriptedCluster.Packet;
import kv.member.consensus.command.PendingProposal;
import kv.raft.model.Message;
import kv.transport.peer.TermProposalResult;
import org.junit.jupiter.api.Test;

/// A write that is lost with its leader is repeated, but no write is applied twice, and none after
/// its client has given it up. Each scenario violates that if the check that it tests is removed.
class RepeatedProposalsTest {

    private static final List<String> ONCE = List.of("a");

    private final ScriptedCluster cluster = new ScriptedCluster(3);
    private final ScriptedMember one = cluster.member(1);
    private final ScriptedMember two = cluster.member(2);
    private final ScriptedMember three = cluster.member(3);

    @Test
    void aWriteThatIsLostWithTheLeaderIsRepeated() {
        cluster.isolate(one);
        ScriptedWrite write = two.put("a");

        cluster.elect(three);

        assertAllApply(ONCE);
        assertEquals(APPLIED, write.outcome());
        assertEquals(1, two.loop.state().proposalsRepeated());
    }

    /// The stream closes after the follower has checked that it reaches the leader.
    @Test
    void aWriteThatMeetsAClosedStreamIsSentOnTheNextStream() {
        two.outputs.forwardResult = TermProposalResult.STREAM_CLOSED;
        ScriptedWrite write = two.put("a");
        assertEquals(WAITING, write.outcome(), "a write without its term could not be repeated");
        two.outputs.forwardResult = TermProposalResult.TAKEN;
        assertAllApply(ONCE);
        assertEquals(APPLIED, write.outcome());
    }

    @Test
    void aWriteThatMeetsAClosedStreamReachesTheNextLeaderOnceUnlessItIsCancelled() {
        ClientCall call = ClientCall.unlimited();
        two.outputs.forwardResult = TermProposalResult.STREAM_CLOSED;
        two.put("a");
        two.put("cancelled", 0, call);
        cluster.elect(three);
        call.cancel();
        two.outputs.forwardResult = TermProposalResult.TAKEN;
        assertAllApply(ONCE);
    }

    @Test
    void aWriteThatASnapshotMayContainIsNotRepeated() {
        cluster.drop(packet -> packet.to() == two.id);
        ScriptedWrite write = two.put("a");
        one.compactLog();
        cluster.heal();
        cluster.tick(1);
        assertEquals(ONCE, two.appliedWrites(), "from the snapshot, which tells no client");

        cluster.elect(three);

        assertAllApply(ONCE);
        write.assertFailedWith(ErrorCode.TIMEOUT_DUE_TO_LEADER_FAIL);
    }

    /// If the write kept its old term, the next change of the leader would queue it a second time.
    @Test
    void aWriteThatWaitsToBeRepeatedIsNotLostAgain() {
        cluster.drop(Packet::isProposal);
        ScriptedWrite write = two.put("a");
        cluster.heal();
        two.outputs.unreachable.addAll(List.of(one.id, three.id));
        cluster.elect(three);
        cluster.elect(one);

        two.outputs.unreachable.clear();

        assertAllApply(ONCE);
        assertEquals(APPLIED, write.outcome());
    }

    @Test
    void aTermProposalIsNotAppendedInALaterTerm() {
        cluster.delay(packet -> packet.isProposal() && packet.to() == one.id);
        two.put("a");
        cluster.elect(three);
        cluster.elect(one);

        cluster.deliverDelayed();

        assertAllApply(ONCE);
    }

    @Test
    void aTermProposalIsNotPassedOnToTheNextLeader() {
        cluster.delay(packet -> packet.isProposal() && packet.to() == one.id);
        two.put("a");
        cluster.elect(three);

        cluster.deliverDelayed();

        assertAllApply(ONCE);
    }

    @Test
    void aTermProposalThatWaitsForATransferIsNotPassedOn() {
        cluster.delay(packet -> packet.is(Message.TimeoutNow.class));
        one.sendEvent(new RaftEvent.MoveLeader(three.id, cluster.nowNs() + ScriptedCluster.TICK_NS,
                Runnable::run, unused -> { }));
        assertEquals(WAITING, two.put("a").outcome());

        cluster.deliverDelayed();

        assertAllApply(ONCE);
    }

    /// A deposed leader that runs etcd passes such a proposal on to the next leader.
    @Test
    void aProposalWithoutATermIsNotRepeated() {
        two.outputs.forwardResult = TermProposalResult.UNSUPPORTED;
        cluster.delay(packet -> packet.isProposal() && packet.to() == one.id);
        ScriptedWrite write = two.put("a");
        cluster.elect(three);

        cluster.deliverDelayed();

        assertAllApply(ONCE);
        assertEquals(APPLIED, write.outcome());
    }

    /// Neither a new leader nor an entry of the old term proves that the write is lost.
    @Test
    void aWriteIsNotRepeatedBeforeAnEntryOfALaterTermIsApplied() {
        two.stateMachine.pause();
        one.put("before");
        ScriptedWrite write = two.put("a");
        cluster.elect(three);
        two.stateMachine.applyLimitIndex++;
        cluster.tick(1);

        two.stateMachine.resume();

        assertAllApply(List.of("before", "a"));
        assertEquals(APPLIED, write.outcome());
    }

    @Test
    void aWriteToTheNewLeaderIsNotRepeatedWhenItsFirstEntryIsApplied() {
        two.stateMachine.pause();
        cluster.elect(three);
        two.put("a");
        two.stateMachine.applyLimitIndex++;
        cluster.tick(1);

        two.stateMachine.resume();

        assertAllApply(ONCE);
    }

    /// A membership change is forwarded without a term, so a deposed leader passes it on.
    @Test
    void aForwardedChangeOfMembersIsNotRepeated() {
        cluster.delay(packet -> packet.isProposal() && packet.to() == one.id);
        two.addLearner(4);
        cluster.elect(three);

        cluster.deliverDelayed();

        assertAllApply(List.of("learner 4"));
    }

    /// The member has checked that the change leaves a quorum, but before the leader failed.
    @Test
    void aLeadersOwnChangeOfMembersIsNotRepeated() {
        cluster.isolate(one);
        ScriptedWrite change = one.addLearner(4);

        cluster.elect(three);

        assertAllApply(List.of());
        change.assertFailedWith(ErrorCode.TIMEOUT_DUE_TO_LEADER_FAIL);
    }

    @Test
    void aCancelledWriteIsNotRepeatedAfterItsClientsNextWrite() {
        ClientCall call = ClientCall.unlimited();
        cluster.isolate(one);
        ScriptedWrite write = two.put("old", 0, call);
        call.cancel();

        electThreeWhichWritesFirst();

        assertAllApply(List.of("new"));
        write.assertFailedWith(ErrorCode.CANCELED);
    }

    @Test
    void aWriteWhoseDeadlineHasPassedIsNotRepeatedAfterItsClientsNextWrite() {
        cluster.isolate(one);
        ScriptedWrite write = two.put("old", 0, ClientCall.until(cluster.nowNs() + 1));
        cluster.advanceClock(1);

        electThreeWhichWritesFirst();

        assertAllApply(List.of("new"));
        assertEquals("context deadline exceeded", write.outcome());
    }

    /// The member's own write has no client that would give it up before writing again.
    @Test
    void aWriteOfTheMemberItselfIsNotRepeatedAfterAClientsWrite() {
        cluster.isolate(one);
        ScriptedWrite write = two.putInternal("old", 0);

        electThreeWhichWritesFirst();

        assertAllApply(List.of("new"));
        write.assertFailedWith(ErrorCode.TIMEOUT_DUE_TO_LEADER_FAIL);
    }

    @Test
    void theCleanUpOfAnEndedCallIsNotRepeatedAfterItsClientsNextWrite() {
        cluster.isolate(one);
        two.put("old", 0, new CleanUp());

        electThreeWhichWritesFirst();

        assertAllApply(List.of("new"));
    }

    @Test
    void aCleanUpWaitsUntilALeaderIsKnown() {
        two.sendEvent(new RaftEvent.Gone(one.id));
        ScriptedWrite cleanUp = two.put("a", 0, new CleanUp());

        assertAllApply(ONCE);
        assertEquals(APPLIED, cleanUp.outcome());
    }

    @Test
    void aCleanUpThatApplyHasClaimedDoesNotFailWithTheConnection() {
        cluster.isolate(two);
        ScriptedWrite cleanUp = two.put("a", 0, new CleanUp());
        two.registry.forEach(PendingProposal::claim);
        two.outputs.unreachable.add(one.id);

        cluster.tick(1);

        assertEquals(WAITING, cleanUp.outcome());
    }

    @Test
    void aCleanUpDoesNotWaitForAConnectionToTheLeaderAsOtherWritesDo() {
        two.outputs.unreachable.add(one.id);
        ScriptedWrite cleanUp = two.put("clean-up", 0, new CleanUp());
        two.put("of a client");
        two.putInternal("own", 0);
        cluster.tick(1);

        two.outputs.unreachable.clear();
        cluster.runUntilIdle();

        assertAllApply(List.of("of a client", "own"));
        cleanUp.assertFailedWith(ErrorCode.TIMEOUT);
    }

    /// An example is the revocation of an expired lease, which the next leader may have renewed.
    @Test
    void aWriteForOneLeadersTermIsNotSentToTheNextLeader() {
        cluster.elect(three);

        ScriptedWrite write = one.putInternal("a", 1);

        assertAllApply(List.of());
        write.assertFailedWith(ErrorCode.LEADER_CHANGED);
    }

    @Test
    void aWriteForOneLeadersTermIsNotAppendedInItsNextTerm() {
        cluster.elect(three);
        cluster.elect(one);

        one.putInternal("old", 1);
        one.putInternal("new", 3);

        assertAllApply(List.of("new"));
    }

    @Test
    void repeatedWritesKeepTheirOrder() {
        cluster.isolate(one);
        List<String> keys = IntStream.range(0, 40).mapToObj(String::valueOf).toList();
        for (String key : keys) {
            one.put(key);
            cluster.advanceClock(1);
        }

        cluster.elect(three);

        assertAllApply(keys);
    }

    private void electThreeWhichWritesFirst() {
        two.stateMachine.pause();
        cluster.elect(three);
        assertEquals(APPLIED, three.put("new").outcome());
        two.stateMachine.resume();
    }

    private void assertAllApply(List<String> writes) {
        cluster.heal();
        cluster.tick(ScriptedCluster.ELECTION_TICKS);
        assertEquals(List.of(writes, writes, writes),
                List.of(one.appliedWrites(), two.appliedWrites(), three.appliedWrites()));
    }

    private static final class CleanUp implements CleanUpCall {

        @Override
        public boolean mayArriveLate() {
            return false;
        }

        @Override
        public Executor loop() {
            return Runnable::run;
        }

        @Override
        public long deadlineNs() {
            return Long.MAX_VALUE;
        }

        @Override
        public Optional<String> metadata(String key) {
            return Optional.empty();
        }

        @Override
        public String peer() {
            return "";
        }

        @Override
        public boolean cancelled() {
            return false;
        }

        @Override
        public void onCancel(Runnable action) {
            // nobody can cancel a clean-up call
        }
    }
}
