package kv.member.consensus;

import static kv.member.consensus.ScriptedCluster.ELECTION_TICKS;
import static kv.member.consensus.ScriptedCluster.TICK_NS;
import static kv.member.consensus.ScriptedWrite.APPLIED;
import static kv.member.consensus.ScriptedWrite.WAITING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import kv.api.events.EventCause;
import kv.member.consensus.ElectionHistory.Election;
import kv.member.consensus.command.CommandPayload;
import kv.raft.model.Context;
import kv.raft.model.EntryId;
import kv.raft.model.Message;
import kv.raft.model.NodeIds;
import kv.raft.model.Proposal;
import kv.raft.model.SoftState;
import kv.transport.peer.TermProposalResult;
import org.junit.jupiter.api.Test;

/// Which member succeeds a leader that has exited, is silent or hands over; how soon; and what is
/// reported.
class FailoverTest {

    /// The time between the campaigns of two voters.
    private static final long CAMPAIGN_SLOT_NS = TICK_NS / 5;

    private final ScriptedCluster cluster = new ScriptedCluster(3);
    private final ScriptedMember one = cluster.member(1);
    private final ScriptedMember two = cluster.member(2);
    private final ScriptedMember three = cluster.member(3);
    private final List<Boolean> outcomes = new ArrayList<>();

    @Test
    void theVoterWithTheLowestIdCampaignsFirstWhenTheLeaderHasExited() {
        exitLeader();
        assertEquals(cluster.nowNs() + CAMPAIGN_SLOT_NS / 4, two.loop.nextDeadlineNs());
        assertEquals(cluster.nowNs() + CAMPAIGN_SLOT_NS / 4 + CAMPAIGN_SLOT_NS,
                three.loop.nextDeadlineNs());

        cluster.advanceClock(CAMPAIGN_SLOT_NS / 4);

        assertTrue(two.loop.view().leads());
        assertEquals(new Election(cluster.nowNs(), 2, two.id, one.id, EventCause.GONE,
                CAMPAIGN_SLOT_NS / 4), three.loop.elections().latest().getLast());
    }

    @Test
    void aVoterWithAShortLogHoldsNobodyUp() {
        cluster.isolate(two);
        one.put("a");
        cluster.heal();
        exitLeader();

        cluster.advanceClock(CAMPAIGN_SLOT_NS / 4);
        cluster.advanceClock(CAMPAIGN_SLOT_NS);

        assertTrue(three.loop.view().leads());
        assertEquals(List.of("a"), two.appliedWrites());
    }

    @Test
    void aFalseReportOfAnExitDeposesNoLeader() {
        two.sendEvent(new RaftEvent.Gone(one.id));
        cluster.advanceClock(CAMPAIGN_SLOT_NS);
        cluster.tick(1);
        int asked = preVoteCount();

        cluster.tick(3 * ELECTION_TICKS);

        assertEquals(new RaftView(1, one.id, SoftState.RoleKind.FOLLOWER), two.loop.view());
        assertEquals(cluster.nowNs() - CAMPAIGN_SLOT_NS + TICK_NS, two.loop.nextDeadlineNs());
        assertEquals(asked, preVoteCount(), "the first heartbeat has ended the attempt");
    }

    @Test
    void aVoterAsksOnceATickAndOnlyUntilTheUsualTimeoutTakesOver() {
        cluster.isolate(two);
        two.sendEvent(new RaftEvent.Gone(one.id));
        cluster.advanceClock(CAMPAIGN_SLOT_NS);
        cluster.advanceClock(CAMPAIGN_SLOT_NS);
        assertEquals(2, preVoteCount());

        cluster.tick(2 * ELECTION_TICKS);
        int asked = preVoteCount();
        cluster.tick(ELECTION_TICKS);

        assertTrue(preVoteCount() - asked < ELECTION_TICKS);
    }

    @Test
    void aVoterLeavesItsTurnOutWhenAnElectionIsUnderWay() {
        exitLeader();
        cluster.isolate(two);
        three.receive(new Message.Vote(three.id, two.id, 2, new EntryId(1, 1), false));
        cluster.isolate(three);

        cluster.advanceClock(2 * CAMPAIGN_SLOT_NS);

        assertTrue(cluster.sent(Message.PreVote.class).stream()
                .noneMatch(packet -> packet.from() == three.id));
    }

    @Test
    void aSilentLeaderIsReplacedAfterTheElectionTimeout() {
        cluster.tick(2);
        long heardNs = cluster.nowNs();
        cluster.isolate(one);
        cluster.tick(ELECTION_TICKS - 1);
        assertEquals(one.id, two.loop.view().leader());

        cluster.tick(ELECTION_TICKS);

        assertTrue(two.loop.view().leads());
        Election election = three.loop.elections().latest().getLast();
        assertEquals(EventCause.SILENT, two.loop.elections().latest().getLast().cause());
        assertEquals(election.atNs() - heardNs, election.leaderlessNs(), TICK_NS);
        assertEquals(election.atNs(), three.loop.state().electedNs());
        assertEquals(2, three.loop.state().leaderChanges());
    }

    @Test
    void theListenerHearsOfEachNewLeaderOnce() {
        List<Long> leaders = new ArrayList<>();
        two.loop.setNewLeaderListener(() -> leaders.add(two.loop.view().leader()));

        cluster.elect(three);
        cluster.tick(2);
        cluster.elect(one);

        assertEquals(List.of(three.id, one.id), leaders);
    }

    @Test
    void aTransferIsReportedOnceWhenItsTargetLeads() {
        cluster.tick(1);
        requestTransfer(three, 5);
        assertEquals(List.of(true), outcomes);

        cluster.tick(ELECTION_TICKS);

        assertEquals(List.of(true), outcomes);
        assertEquals(EventCause.TRANSFER, one.loop.elections().latest().getLast().cause());
    }

    @Test
    void aTransferFailsAtItsDeadline() {
        cluster.isolate(three);
        requestTransfer(three, 5);
        cluster.tick(4);
        assertEquals(List.of(), outcomes);

        cluster.tick(1);

        assertEquals(List.of(false), outcomes);
    }

    @Test
    void aTransferFailsOnceWhenTheMemberStops() {
        cluster.isolate(three);
        requestTransfer(three, 5);

        one.loop.onClose();
        one.loop.refuseRequests(); // as after the failure of another thread

        assertEquals(List.of(false), outcomes);
    }

    @Test
    void writesOfAllKindsThatArriveDuringATransferAreAppliedOnce() {
        cluster.delay(packet -> packet.is(Message.TimeoutNow.class));
        requestTransfer(three, 5);
        two.outputs.forwardResult = TermProposalResult.UNSUPPORTED;
        List<ScriptedWrite> writes =
                List.of(two.put("a"), two.put("b"), one.put("c"), one.addLearner(4));

        cluster.deliverDelayed();

        writes.forEach(write -> assertEquals(APPLIED, write.outcome()));
        assertEquals(List.of("a", "b", "c", "learner 4"),
                three.appliedWrites().stream().sorted().toList());
    }

    /// If the membership change were held as a command, it would be appended as one, and change no
    /// member's configuration.
    @Test
    void aForwardedChangeOfMembersKeepsItsKindAfterATransfer() {
        cluster.isolate(three);
        requestTransfer(three, 1);
        cluster.tick(ELECTION_TICKS + 1);

        two.addLearner(4);

        assertEquals(NodeIds.of(4), one.status().confState().learners());
    }

    @Test
    void aLeaderWhoseDiskStallsHandsOverAndNamesTheCause() {
        one.outputs.diskStalled = true;
        two.put("a");

        cluster.tick(2 * ELECTION_TICKS);

        assertFalse(one.loop.view().leads());
        cluster.tick(2 * ELECTION_TICKS);
        assertEquals(List.of(), cluster.sent(Message.Propose.class), "it probes no more");
        one.outputs.diskStalled = false;
        cluster.tick(1);
        assertEquals(EventCause.DISK, one.loop.elections().latest().getLast().cause());
    }

    @Test
    void aStalledLeaderPrefersTheHighestRankAmongTheVotersThatHaveSyncedItsProbe() {
        one.loop.setSuccessorRank(id -> id);
        stallLeaderBehindTheOthers();
        cluster.tick(ELECTION_TICKS + 4);
        three.outputs.diskStalled = true;
        two.put("b");
        cluster.tick(3);
        three.outputs.diskStalled = false;
        cluster.tick(1);

        assertTrue(three.loop.view().leads());
    }

    @Test
    void aStalledLeaderPassesOverAHigherRankThatHasNotSyncedItsProbe() {
        one.loop.setSuccessorRank(id -> id);
        stallLeaderBehindTheOthers();
        three.outputs.diskStalled = true;
        cluster.tick(ELECTION_TICKS + 7);

        assertEquals(two.id, cluster.sent(Message.TimeoutNow.class).getFirst().to());
    }

    @Test
    void aLeaderWhoseDiskRecoversInTimeStaysAndWaitsAsLongTheNextTime() {
        for (int stall = 0; stall < 3; stall++) {
            one.outputs.diskStalled = true;
            two.put("a");
            cluster.tick(ELECTION_TICKS + 4);
            one.outputs.diskStalled = false;
            cluster.tick(2);
        }

        assertEquals(new RaftView(1, one.id, SoftState.RoleKind.LEADER), one.loop.view());
    }

    @Test
    void aLeaderWhoseDiskStallsDoesNotHandOverToALearner() {
        var single = new ScriptedCluster(1);
        ScriptedMember leader = single.member(1);
        leader.addLearner(2);
        leader.outputs.diskStalled = true;
        leader.put("a");
        leader.receive(Message.AppendResponse.accept(1, 2, 1, 3));

        single.tick(3 * ELECTION_TICKS);

        assertEquals(3, leader.status().indexes().last(), "it does not even probe");
    }

    @Test
    void aStartingMemberThatKnowsNoLeaderShortensItsFirstTimeout() {
        cluster.isolate(one);
        two.sendEvent(new RaftEvent.Gone(one.id));

        two.sendEvent(new RaftEvent.AdvanceTicks(ELECTION_TICKS + 3));
        assertEquals(0, preVoteCount());
        two.sendEvent(new RaftEvent.AdvanceTicks(1));

        assertEquals(2, preVoteCount());
    }

    @Test
    void aFollowerKnowsWhatIsCommittedEvenIfItCannotAppend() {
        cluster.isolate(two);
        two.receive(new Message.Append(two.id, one.id, 1, new EntryId(1, 8), List.of(), 8));

        cluster.tick(1);

        assertEquals(new LeaderContact.LastHeard(cluster.nowNs(), 8, 1),
                two.loop.state().contact().latest());
    }

    @Test
    void contactWithTheLeaderIsUnbrokenWhileItsHeartbeatsArrive() {
        cluster.tick(3 * ELECTION_TICKS);

        for (ScriptedMember member : List.of(one, two)) {
            assertEquals(new LeaderContact.LastHeard(cluster.nowNs(), 1, 1),
                    member.loop.state().contact().latest());
        }
        assertEquals(Optional.empty(), one.loop.state().contact().recentlyFollowed());
        assertEquals(Optional.of(two.loop.view()), two.loop.state().contact().recentlyFollowed());
    }

    @Test
    void aStartingMemberWaitsForALeaderAndReadsNothingAlone() {
        ScriptedMember started = cluster.restartEmpty(two.id);
        assertFalse(started.loop.state().alone());

        cluster.runUntilIdle();

        assertEquals(0, preVoteCount());
        assertEquals(cluster.nowNs() + TICK_NS, started.loop.nextDeadlineNs());
        assertEquals(List.of(true, false),
                List.of(one.loop.campaignsAtStart(), started.loop.campaignsAtStart()));
    }

    @Test
    void aLeaderThatIsElectedAgainIsNoChangeOfTheLeader() {
        cluster.isolate(two);
        cluster.elect(three);
        cluster.elect(one);
        cluster.heal();

        cluster.tick(1);

        assertEquals(3, two.loop.view().term());
        assertEquals(1, two.loop.state().leaderChanges());
    }

    /// The other members may not know of the member's removal, and then need its vote.
    @Test
    void aRemovedMemberThatKnowsNoLeaderDoesNotStopYet() {
        two.sendEvent(new RaftEvent.Gone(one.id));
        two.sendEvent(new RaftEvent.Removed(() -> outcomes.add(true)));
        assertEquals(List.of(), outcomes);

        three.sendEvent(new RaftEvent.Removed(() -> outcomes.add(true)));
        cluster.tick(1);

        assertEquals(List.of(true), outcomes, "one that knows its leader stops, once");
    }

    @Test
    void aProbeOfAnEarlierStallIsNoReasonToHandOver() {
        stallLeaderBehindTheOthers();
        setOtherDisksStalled(true);
        cluster.tick(ELECTION_TICKS + 1);
        resumeAllDisks();

        stallLeaderBehindTheOthers();
        cluster.tick(ELECTION_TICKS - 1);

        assertTrue(one.loop.view().leads());
    }

    @Test
    void aTransferThatWasDueInAnEarlierStallIsNotMadeWhenAllDisksStall() {
        stallLeaderBehindTheOthers();
        cluster.tick(ELECTION_TICKS + 4);
        resumeAllDisks();

        stallLeaderBehindTheOthers();
        setOtherDisksStalled(true);
        cluster.tick(ELECTION_TICKS + 7);
        setOtherDisksStalled(false);
        cluster.runUntilIdle();

        assertEquals(List.of(), cluster.sent(Message.TimeoutNow.class));
    }

    @Test
    void aWriteThatArrivesDuringAFailingTransferOfAStalledLeaderIsAppendedAfterIt() {
        cluster.drop(packet -> packet.is(Message.TimeoutNow.class));
        requestTransfer(three, 1);
        cluster.tick((int) (HeldProposals.GRACE_PERIOD_NS / TICK_NS) + 1);
        stallLeaderBehindTheOthers();
        cluster.tick(ELECTION_TICKS + 6);
        ScriptedWrite write = two.put("b");
        assertEquals(WAITING, write.outcome());

        cluster.tick(ELECTION_TICKS);

        assertEquals(APPLIED, write.outcome());
    }

    @Test
    void aLeadersTimersPauseAgainAfterAFailedTransferAndTheRecoveryOfItsDisk() {
        cluster.drop(packet -> packet.is(Message.TimeoutNow.class));
        stallLeaderBehindTheOthers();
        cluster.tick(ELECTION_TICKS + 6);
        resumeAllDisks();
        cluster.tick(ELECTION_TICKS);

        cluster.isolate(one);
        one.outputs.diskStalled = true;
        one.put("b");
        cluster.tick(3 * ELECTION_TICKS);

        assertTrue(one.loop.view().leads());
    }

    @Test
    void forwardedWritesThatNeedNotWaitDoNotCountAgainstTheLimitOfHeldOnes() {
        var large = new TermProposal(one.id, two.id, 1,
                List.of(CommandPayload.of(ScriptedMember.command("a", 3 << 20).build())));
        IntStream.range(0, 3).forEach(unused -> one.enqueue(large));

        cluster.runUntilIdle();

        assertEquals(List.of("a", "a", "a"), one.appliedWrites());
    }

    @Test
    void aLeaderTakesForwardedWritesAgainAfterItHasDroppedHeldOnes() {
        cluster.isolate(three);
        requestTransfer(three, 1);
        one.receive(new Message.Propose(one.id, two.id, List.of(Proposal.normal(
                CommandPayload.ofBytes(new byte[(int) HeldProposals.MAX_BYTES])))));
        cluster.advanceClock(HeldProposals.GRACE_PERIOD_NS + TICK_NS);
        cluster.tick(ELECTION_TICKS);

        assertEquals(APPLIED, two.put("a").outcome());
    }

    @Test
    void aWriteForAnotherMemberIsNotHeld() {
        cluster.isolate(three);
        requestTransfer(three, 50);
        one.receive(new Message.Propose(9, two.id, List.of(Proposal.normal(
                CommandPayload.of(ScriptedMember.command("a", 0).build())))));

        cluster.tick(ELECTION_TICKS + 1);

        assertEquals(List.of(), one.appliedWrites());
    }

    /// The write's client may have given up and written again by the time that there is a leader.
    @Test
    void aWriteWithoutATermIsNotHeldLongAfterATransfer() {
        requestTransfer(three, 1);
        cluster.advanceClock(HeldProposals.GRACE_PERIOD_NS + TICK_NS);
        one.sendEvent(new RaftEvent.Gone(three.id));
        one.loop.tell(new RaftEvent.Received(new Message.Propose(one.id, two.id, List.of(
                Proposal.normal(CommandPayload.of(ScriptedMember.command("a", 0).build())))),
                () -> { }));

        one.receive(new Message.Heartbeat(one.id, three.id, 2, 0, Context.EMPTY));

        assertEquals(List.of(), three.appliedWrites());
    }

    private void stallLeaderBehindTheOthers() {
        one.outputs.diskStalled = true;
        two.put("a");
    }

    private void setOtherDisksStalled(boolean stalled) {
        two.outputs.diskStalled = stalled;
        three.outputs.diskStalled = stalled;
    }

    private void resumeAllDisks() {
        one.outputs.diskStalled = false;
        setOtherDisksStalled(false);
        cluster.tick(2);
    }

    private int preVoteCount() {
        return cluster.sent(Message.PreVote.class).size();
    }

    private void exitLeader() {
        cluster.isolate(one);
        two.sendEvent(new RaftEvent.Gone(one.id));
        three.sendEvent(new RaftEvent.Gone(one.id));
    }

    private void requestTransfer(ScriptedMember target, int timeoutTicks) {
        one.sendEvent(new RaftEvent.MoveLeader(target.id, cluster.nowNs() + timeoutTicks * TICK_NS,
                Runnable::run, outcomes::add));
    }
}
