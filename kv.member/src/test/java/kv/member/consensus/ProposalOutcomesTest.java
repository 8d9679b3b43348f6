package kv.member.consensus;

import static kv.member.consensus.ScriptedCluster.TICK_NS;
import static kv.member.consensus.ScriptedWrite.APPLIED;
import static kv.member.consensus.ScriptedWrite.WAITING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import kv.api.ErrorCode;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.service.ClientCall;
import kv.member.consensus.ScriptedCluster.Packet;
import kv.member.consensus.command.PendingProposal;
import kv.raft.model.Entry;
import kv.raft.model.EntryKind;
import kv.raft.model.HardState;
import kv.raft.model.Message;
import kv.raft.model.Payload;
import kv.raft.model.RaftConfig;
import org.junit.jupiter.api.Test;

/// Each proposal gets one result, and an error says correctly whether the proposal may still take
/// effect.
class ProposalOutcomesTest {

    private final ScriptedCluster cluster = new ScriptedCluster(3);
    private final ScriptedMember one = cluster.member(1);
    private final ScriptedMember two = cluster.member(2);
    private final ScriptedMember three = cluster.member(3);

    @Test
    void aWriteThatIsLostUnderALivingLeaderTimesOutAndIsNotRepeated() {
        cluster.drop(Packet::isProposal);
        ScriptedWrite write = two.put("a");
        cluster.heal();
        cluster.tick(ScriptedMember.TIMEOUT_TICKS - 1);
        assertEquals(WAITING, write.outcome());

        cluster.tick(1);

        write.assertFailedWith(ErrorCode.TIMEOUT);
        assertEquals(1, two.loop.state().proposalsFailed());
        assertEquals(0, two.registry.admission().usedBytes());
        assertEquals(List.of(), one.appliedWrites());
    }

    @Test
    void aWriteWaitsForAConnectionToTheLeader() {
        two.outputs.unreachable.add(one.id);
        ScriptedWrite write = two.put("a");
        assertEquals(WAITING, write.outcome());

        two.outputs.unreachable.clear();
        cluster.runUntilIdle();

        assertEquals(APPLIED, write.outcome());
    }

    @Test
    void aWriteIsNotSentAfterItsTimeoutEvenBeforeTheNextTick() {
        two.outputs.unreachable.add(one.id);
        cluster.advanceClock(TICK_NS / 2);
        ScriptedWrite write = two.put("a");
        cluster.advanceClock(TICK_NS / 2);
        cluster.tick(ScriptedMember.TIMEOUT_TICKS - 1);

        two.outputs.unreachable.clear();
        cluster.advanceClock(TICK_NS / 2);

        assertEquals("context deadline exceeded", write.outcome());
        assertEquals(List.of(), one.appliedWrites());
    }

    /// Behind long entries, each attempt to revoke a lease could time out before it is applied.
    @Test
    void aWriteForOneLeadersTermHasNoTimeLimit() {
        one.stateMachine.pause();
        ScriptedWrite write = one.putInternal("a", 1);
        cluster.tick(2 * ScriptedMember.TIMEOUT_TICKS);

        one.stateMachine.resume();
        cluster.runUntilIdle();

        assertEquals(APPLIED, write.outcome());
    }

    @Test
    void aLeaderThatCommitsNothingLetsItsOwnProposalsWaitAboveItsLimit() {
        var limited = new ScriptedCluster(3,
                new RaftConfig.Limits(1 << 20, 512, 1 << 20, 1 << 20, 1));
        ScriptedMember leader = limited.member(1);
        limited.delay(packet -> packet.is(Message.AppendResponse.class));
        leader.put("a");

        leader.put("b");
        leader.putInternal("own", 0);
        limited.member(2).put("forwarded");
        leader.addLearner(4);
        limited.deliverDelayed();
        limited.tick(1);

        assertEquals(List.of("a", "learner 4", "b", "own"), leader.appliedWrites());
    }

    @Test
    void aStoppingMemberRefusesWhatWaitsAndStoresItsCommitIndex() {
        one.put("a");
        cluster.isolate(two);
        ScriptedWrite write = two.put("b");
        assertEquals(1, two.outputs.writtenCommitIndex);

        two.loop.onClose();

        write.assertFailedWith(ErrorCode.STOPPED);
        assertEquals(2, two.outputs.writtenCommitIndex);
    }

    @Test
    void aStoppedMemberRefusesALaterWrite() {
        two.loop.onClose();

        two.put("a").assertFailedWith(ErrorCode.STOPPED);
    }

    @Test
    void aWriteThatIsStillQueuedAtTheStopGetsOneResult() {
        var write = new ScriptedWrite();
        two.proposer.propose(ClientCall.unlimited(), InternalRaftRequest.newBuilder(), write);

        two.loop.onClose();

        write.assertFailedWith(ErrorCode.STOPPED);
    }

    @Test
    void aCommitIndexIsStoredWithinATick() {
        one.put("a");

        cluster.tick(1);

        assertEquals(2, two.outputs.writtenCommitIndex);
    }

    @Test
    void aChangeOfMembersStartsAsSoonAsTheOneBeforeIsApplied() {
        one.stateMachine.pause();
        one.addLearner(4);
        one.addLearner(5);
        assertTrue(one.isWokenBy(new RaftEvent.Applied(1)));

        one.stateMachine.resume();
        cluster.runUntilIdle();

        assertEquals(List.of("learner 4", "learner 5"), two.appliedWrites());
        assertFalse(one.isWokenBy(new RaftEvent.Applied(3)));
    }

    @Test
    void aLargeWriteThatWaitsForTheEngineStartsBeforeTheNextTick() {
        one.stateMachine.engineBehind = true;
        ScriptedWrite write = one.put("a", 5_000);
        assertEquals(WAITING, write.outcome());
        long waitNs = one.loop.nextDeadlineNs() - cluster.nowNs();
        assertTrue(waitNs > 0 && waitNs < TICK_NS);

        one.stateMachine.engineBehind = false;
        cluster.advanceClock(waitNs);

        assertEquals(APPLIED, write.outcome());
        assertEquals(cluster.nowNs() - waitNs + TICK_NS, one.loop.nextDeadlineNs());
    }

    @Test
    void messagesAndProposalsAlwaysWakeTheLoop() {
        assertTrue(two.isWokenBy(new RaftEvent.Unreachable(one.id)));
        int before = two.wakeupCount;

        two.proposer.proposeInternal(
                Runnable::run, ScriptedMember.command("a", 0), PendingProposal.Waiter.NONE);

        assertTrue(two.wakeupCount > before);
    }

    @Test
    void aWriteThatHasItsResultWhileItWaitsIsNeverSent() {
        two.outputs.unreachable.add(one.id);
        two.putInternal("a", 0);
        two.registry.forEach(proposal -> two.registry.take(proposal.id()));

        two.outputs.unreachable.clear();
        cluster.runUntilIdle();

        assertEquals(List.of(), one.appliedWrites());
    }

    @Test
    void aFollowersNextLargeWriteStartsAsSoonAsTheOneBeforeIsApplied() {
        cluster.drop(Packet::isProposal);
        two.put("a", 1 << 20);
        two.put("b", 1 << 20);

        assertTrue(two.isWokenBy(new RaftEvent.Applied(1)));
    }

    /// An `Applied` event may not wake the loop, so the loop must not go to sleep while one is
    /// queued.
    @Test
    void aReportThatArrivesAtTheEndOfATurnCausesAnother() {
        one.sendEvent(new RaftEvent.MoveLeader(9, cluster.nowNs() + 1, Runnable::run,
                unused -> one.loop.tell(new RaftEvent.Applied(1))));

        assertTrue(one.loop.doWork(cluster.nowNs() + 1) > 0);
    }

    @Test
    void eachChangeOfMembersWaitsForItsOwnCommitIndexToBeDurable() {
        var outputs = new RecordedOutputs();
        var committed = new CommittedEntries(outputs, 1);
        for (long index = 2; index <= 3; index++) {
            committed.add(List.of(new Entry(1, index, EntryKind.CONF_CHANGE, Payload.EMPTY)),
                    new HardState(1, 0, index));
        }

        committed.durable(2);

        assertEquals(1, outputs.applied.size());
    }
}
