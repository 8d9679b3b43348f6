package kv.member.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import kv.api.KvException;
import kv.api.service.ClientCall;
import kv.member.consensus.command.CommandPayload;
import kv.member.consensus.command.PendingProposal;
import kv.member.consensus.command.ProposalRegistry;
import kv.member.consensus.command.WriteAdmission;
import kv.member.consensus.command.WritePriority;
import kv.raft.RaftNode;
import kv.raft.model.ConfChange;
import kv.raft.model.ConfState;
import kv.raft.model.Context;
import kv.raft.model.Entry;
import kv.raft.model.EntryId;
import kv.raft.model.EntryKind;
import kv.raft.model.HardState;
import kv.raft.model.InvariantError;
import kv.raft.model.LogStorage.InitialState;
import kv.raft.model.Message;
import kv.raft.model.Message.Append;
import kv.raft.model.Message.AppendResponse;
import kv.raft.model.Message.Heartbeat;
import kv.raft.model.Message.HeartbeatResponse;
import kv.raft.model.Message.TimeoutNow;
import kv.raft.model.Message.VoteResponse;
import kv.raft.model.Payload;
import kv.raft.model.Proposal;
import kv.raft.model.RaftConfig;
import kv.raft.model.SnapshotMeta;
import org.junit.jupiter.api.Test;

/// Runs the raft loop of member 1. The test controls its disk and plays the other members.
class RaftLoopTest {

    private static final long TICK_NS = 100;
    private static final int ELECTION_TICKS = 10;
    private static final ConfChange ADDITION = ConfChange.single(ConfChange.Kind.ADD_LEARNER, 4);

    private RecordedOutputs outside = new RecordedOutputs();
    private final ProposalRegistry registry = new ProposalRegistry(new WriteAdmission(1 << 20));
    private RaftLoop loop;
    private long nowNs = 1;
    private int wakes;
    private boolean preVote = true;

    @Test
    void aLeaderWithAStalledDiskTransfersLeadershipIfTheOthersCommitQuickly() {
        lagBehindTheOthers();
        acknowledgeByBoth(3);
        stall(4);
        assertEquals(List.of(), outside.sent(TimeoutNow.class), "its disk may continue too");

        stall(1);
        assertEquals(List.of(new TimeoutNow(2, 1, 1)), outside.sent(TimeoutNow.class));
        assertTrue(loop.view().leads(), "it waits for the other to take over");
    }

    @Test
    void aLeaderWithAStalledDiskTriesAgainIfTheTransferFails() {
        lagBehindTheOthers();
        acknowledgeByBoth(3);
        stall(2 * ELECTION_TICKS);

        acknowledgeByBoth(4);
        stall(5);

        assertEquals(2, outside.sent(TimeoutNow.class).size());
    }

    /// Member 3 may need entries from the stalled disk, or may reach only member 2. Then nothing is
    /// committed until 2 leads.
    @Test
    void aLeaderWithAStalledDiskTransfersLeadershipToTheOnlyVoterThatKeepsUp() {
        leadAndApplyFirstEntry();
        outside.diskWorks = false;
        propose(1, 1_000 * TICK_NS);
        receive(AppendResponse.accept(1, 2, 1, 2));
        stall(ELECTION_TICKS + 1);

        receive(AppendResponse.accept(1, 2, 1, 3));
        stall(5);

        assertEquals(List.of(new TimeoutNow(2, 1, 1)), outside.sent(TimeoutNow.class));
    }

    @Test
    void aLeaderWithAStalledDiskGivesUpARequestedTransferThatFails() {
        leadAndApplyFirstEntry();
        receive(AppendResponse.accept(1, 3, 1, 1));
        outside.diskWorks = false;
        propose(1, 1_000 * TICK_NS);
        acknowledgeByBoth(2);
        loop.tell(new RaftEvent.MoveLeader(3, nowNs + 100 * TICK_NS, Runnable::run, unused -> { }));
        stall(3 * ELECTION_TICKS);
        outside.sent.clear();

        forwardFor(1);

        assertTrue(outside.sent(Append.class).stream().anyMatch(one -> !one.entries().isEmpty()),
                "it takes writes again");
    }

    @Test
    void aLeaderStaysIfAllDisksPauseAndTheOthersGoOnAMomentEarlier() {
        lagBehindTheOthers();
        stall(10 * ELECTION_TICKS + 2);

        acknowledgeByBoth(3);
        stall(9);

        assertEquals(List.of(), outside.sent(TimeoutNow.class));
        assertTrue(loop.view().leads());
    }

    /// Members of etcd respond to nothing while they sync.
    @Test
    void aLeaderChecksItsQuorumOnlyBetweenItsOwnSyncs() {
        leadAndApplyFirstEntry();
        outside.diskWorks = false;
        propose(1, 100 * TICK_NS);
        outside.sent.clear();

        tickInSilence(5 * ELECTION_TICKS);
        assertTrue(loop.view().leads());
        assertEquals(2 * 5 * ELECTION_TICKS, outside.sent(Heartbeat.class).size());

        outside.diskWorks = true;
        outside.reportPersisted(loop);
        tickInSilence(2 * ELECTION_TICKS);
        assertFalse(loop.view().leads());
    }

    @Test
    void aLeaderThatHearsNobodyStepsDownAlthoughItsDiskHangs() {
        leadAndApplyFirstEntry();
        outside.diskWorks = false;
        propose(1, 100 * TICK_NS);

        tickInSilence(13 * ELECTION_TICKS);

        assertFalse(loop.view().leads());
    }

    @Test
    void aFollowerNamesALeaderThatIsGoneForATimeoutBesidesItsOwnSyncs() {
        begin(1, 2, 3);
        receive(new Heartbeat(1, 2, 1, 0, Context.EMPTY));
        tickInSilence(1);
        outside.diskWorks = false;
        receive(new Append(1, 2, 1, EntryId.ZERO,
                List.of(new Entry(1, 1, EntryKind.NORMAL, Payload.EMPTY)), 0));
        loop.tell(new RaftEvent.Gone(2));

        tickInSilence(5 * ELECTION_TICKS);
        assertEquals(2, loop.state().contact().recentlyFollowed().orElseThrow().leader());
        assertEquals(List.of(), outside.sent(Message.PreVote.class));

        outside.diskWorks = true;
        outside.reportPersisted(loop);
        tickInSilence(1);
        assertEquals(2, outside.sent(Message.PreVote.class).size());
        tickInSilence(ELECTION_TICKS);
        assertTrue(loop.state().contact().recentlyFollowed().isEmpty());
    }

    @Test
    void aVoterDoesNotCampaignWhileItsVoteIsBeingSynced() {
        begin(1, 2, 3);
        outside.diskWorks = false;
        receive(new Message.Vote(1, 2, 1, EntryId.ZERO, false));

        tickInSilence(5 * ELECTION_TICKS);

        assertEquals(List.of(), outside.sent);
    }

    /// The others have committed entry 2, for which this leader's disk has stalled for an election
    /// timeout. So it has proposed the empty entry 3.
    private void lagBehindTheOthers() {
        leadAndApplyFirstEntry();
        receive(AppendResponse.accept(1, 3, 1, 1));
        outside.diskWorks = false;
        propose(1, 1_000 * TICK_NS);
        acknowledgeByBoth(2);
        stall(ELECTION_TICKS + 1);
    }

    private void acknowledgeByBoth(long index) {
        receive(AppendResponse.accept(1, 2, 1, index));
        receive(AppendResponse.accept(1, 3, 1, index));
    }

    private void tickInSilence(int ticks) {
        for (int i = 0; i < ticks; i++) {
            nowNs += TICK_NS;
            turn();
        }
    }

    @Test
    void lateHeartbeatsAreCounted() {
        lead(1, 2, 3);
        stall(3);
        assertEquals(0, loop.state().heartbeatsLate());
        nowNs += 3 * TICK_NS;
        loop.doWork(nowNs);
        assertEquals(2, loop.state().heartbeatsLate(), "one to each of the others");
        stall(1);
        assertEquals(2, loop.state().heartbeatsLate());
    }

    @Test
    void aSoleVoterHasNoLateHeartbeats() {
        lead(1);
        nowNs += 3 * TICK_NS;
        loop.doWork(nowNs);
        assertEquals(0, loop.state().heartbeatsLate());
    }

    @Test
    void aSoleVoterStaysLeaderWithAStalledDisk() {
        lead(1);
        outside.diskWorks = false;
        stall(5 * ELECTION_TICKS);
        assertTrue(loop.view().leads());
    }

    @Test
    void nothingIsAcknowledgedBeforeItsWriteIsDurable() {
        begin(1, 2, 3);
        outside.diskWorks = false;
        loop.tell(new RaftEvent.Received(new Append(1, 2, 1, EntryId.ZERO,
                List.of(new Entry(1, 1, EntryKind.NORMAL, Payload.EMPTY)), 0),
                RaftLoopTest::nothing));
        turn();
        assertTrue(outside.sent(AppendResponse.class).isEmpty());
        outside.diskWorks = true;
        outside.reportPersisted(loop);
        turn();
        assertEquals(List.of(AppendResponse.accept(2, 1, 1, 1)),
                outside.sent(AppendResponse.class));
    }

    @Test
    void aReadWaitsForAMajorityOfLaterHeartbeats() {
        lead(1, 2, 3);
        loop.tell(new RaftEvent.Received(
                AppendResponse.accept(1, 2, 1, 1), RaftLoopTest::nothing));
        turn();
        loop.tell(new RaftEvent.Received(
                new HeartbeatResponse(1, 2, 1, Context.EMPTY), RaftLoopTest::nothing));
        loop.read(new Read());
        turn();
        assertTrue(outside.confirmed.isEmpty(), "the answer is older than the read");
        Context question = outside.sent(Heartbeat.class).getLast().context();
        loop.tell(new RaftEvent.Received(
                new HeartbeatResponse(1, 2, 1, question), RaftLoopTest::nothing));
        turn();
        assertEquals(1, outside.confirmed.size());
        assertEquals(1, outside.confirmed.getFirst().index());
    }

    @Test
    void aReadThatNeedsNoViewWaitsOnlyForTheMajority() {
        lead(1, 2, 3);
        receive(AppendResponse.accept(1, 2, 1, 1));
        Read confirmation = new Read();
        confirmation.needsView = false;
        Read read = new Read();
        loop.read(confirmation);
        loop.read(read);
        turn();
        assertFalse(confirmation.ran);
        receive(new HeartbeatResponse(1, 2, 1, outside.sent(Heartbeat.class).getLast().context()));
        assertTrue(confirmation.ran);
        assertEquals(List.of(read), outside.confirmed.getFirst().readers());
    }

    @Test
    void aReadOfAppliedEntriesDoesNotPassThroughApply() {
        leadAndApplyFirstEntry();
        Read read = new Read();
        loop.read(read);
        turn();
        assertFalse(read.ran);
        receive(new HeartbeatResponse(1, 2, 1, outside.sent(Heartbeat.class).getLast().context()));
        assertTrue(read.ran);
        assertEquals(List.of(), outside.confirmed);
    }

    @Test
    void theDiskWakesALeaderOnlyIfItsOwnCopyCouldCommit() {
        leadAndApplyFirstEntry();
        outside.diskWorks = false;
        propose(1, 100 * TICK_NS);
        assertFalse(wakes(new RaftEvent.Persisted(outside.writtenSequence)));
        receive(AppendResponse.accept(1, 2, 1, 2));
        assertEquals(2, outside.applied.getLast().index());

        propose(2, 100 * TICK_NS);
        receive(AppendResponse.accept(1, 2, 1, 3));
        assertTrue(wakes(new RaftEvent.Persisted(outside.writtenSequence)));
        turn();
        assertEquals(3, outside.applied.getLast().index());
    }

    @Test
    void theDiskWakesASoleVoter() {
        lead(1);
        outside.diskWorks = false;
        propose(1, 100 * TICK_NS);
        assertTrue(wakes(new RaftEvent.Persisted(outside.writtenSequence)));
    }

    @Test
    void applyWakesAFollowerOnlyForANewTermOrWhileEntriesWaitForIt() {
        begin(1, 2, 3);
        Payload large = CommandPayload.ofBytes(new byte[1 << 20]);
        List<Entry> entries = List.of(new Entry(1, 1, EntryKind.NORMAL, Payload.EMPTY),
                new Entry(1, 2, EntryKind.NORMAL, large), new Entry(1, 3, EntryKind.NORMAL, large));
        receive(new Append(1, 2, 1, EntryId.ZERO, entries, 1));
        assertTrue(wakes(new RaftEvent.Applied(1)));
        receive(new Heartbeat(1, 2, 1, 3, Context.EMPTY));
        assertEquals(2, outside.applied.size());
        assertTrue(wakes(new RaftEvent.Applied(2)));
        turn();
        assertEquals(3, outside.applied.size());
        assertFalse(wakes(new RaftEvent.Applied(3)));
    }

    @Test
    void aSoleVoterIsAloneFromItsFirstEntryUntilItsLoopHangs() {
        lead(1);
        stall(1);
        assertFalse(loop.state().alone(nowNs), "the entry of its term is not applied");
        loop.tell(new RaftEvent.Applied(1));
        stall(2 * ELECTION_TICKS);
        assertTrue(loop.state().alone(nowNs));
        assertFalse(loop.state().alone(nowNs + ELECTION_TICKS * TICK_NS));
    }

    @Test
    void aSecondVoterOrAHigherTermEndsBeingAlone() {
        List<RaftEvent> ends = List.of(
                new RaftEvent.ConfChanged(ConfChange.single(ConfChange.Kind.ADD_VOTER, 2)),
                new RaftEvent.Received(
                        new Heartbeat(1, 2, 2, 0, Context.EMPTY), RaftLoopTest::nothing));
        for (RaftEvent end : ends) {
            outside = new RecordedOutputs();
            lead(1);
            loop.tell(new RaftEvent.Applied(1));
            stall(2);
            assertTrue(loop.state().alone(nowNs));
            loop.tell(end);
            turn();
            assertFalse(loop.state().alone(nowNs));
            stall(2);
            assertFalse(loop.state().alone(nowNs));
        }
    }

    private void leadAndApplyFirstEntry() {
        lead(1, 2, 3);
        receive(AppendResponse.accept(1, 2, 1, 1));
        loop.tell(new RaftEvent.Applied(1));
        turn();
    }

    private boolean wakes(RaftEvent event) {
        int before = wakes;
        loop.tell(event);
        return wakes > before;
    }

    private void receive(Message message) {
        loop.tell(new RaftEvent.Received(message, RaftLoopTest::nothing));
        turn();
    }

    @Test
    void stopsIfTheMemberListDiffersFromTheConfiguration() {
        lead(1, 2);
        loop.tell(new RaftEvent.Listed(ConfState.ofVoters(1, 2)));
        turn();
        loop.tell(new RaftEvent.Listed(ConfState.ofVoters(1)));
        assertThrows(InvariantError.class, this::turn);
    }

    /// If the removed leader stopped earlier, the remaining member could not be elected, because it
    /// would still need the vote of the removed one.
    @Test
    void aRemovedLeaderContinuesUntilTheOtherMemberKnows() {
        lead(1, 2);
        boolean[] known = new boolean[1];
        loop.tell(new RaftEvent.Removed(() -> known[0] = true));
        loop.tell(new RaftEvent.ConfChanged(ConfChange.single(ConfChange.Kind.REMOVE, 1)));
        turn();
        assertFalse(known[0]);
        loop.tell(new RaftEvent.Received(
                AppendResponse.accept(1, 2, 1, 2), RaftLoopTest::nothing));
        turn();
        assertTrue(known[0]);
        assertFalse(loop.view().leads());
    }

    /// If the change were applied earlier, a power failure could make the member forget it.
    @Test
    void aChangeOfMembershipIsAppliedWhenItsCommitIsDurable() {
        begin(1, 2, 3);
        Entry change = new Entry(1, 1, EntryKind.CONF_CHANGE, Payload.EMPTY);
        Entry later = new Entry(1, 2, EntryKind.NORMAL, Payload.EMPTY);
        loop.tell(new RaftEvent.Received(
                new Append(1, 2, 1, EntryId.ZERO, List.of(change), 1), RaftLoopTest::nothing));
        turn();
        loop.tell(new RaftEvent.Received(
                new Append(1, 2, 1, change.id(), List.of(later), 2), RaftLoopTest::nothing));
        turn();
        assertEquals(1, outside.syncedCommitIndex);
        assertEquals(List.of(), outside.applied);

        loop.tell(new RaftEvent.CommitDurable(1));
        turn();
        assertEquals(List.of(change, later), outside.applied);
    }

    /// Their clients were told that they have failed, perhaps hours ago.
    @Test
    void proposalsThatTimedOutWithoutALeaderAreNeverSentToTheNextOne() {
        begin(1, 2, 3);
        propose(1, TICK_NS);
        propose(2, TICK_NS);
        PendingProposal patient = propose(3, 100 * TICK_NS);
        nowNs += 2 * TICK_NS;
        turn();
        loop.tell(new RaftEvent.Received(
                new Append(1, 2, 1, EntryId.ZERO, List.of(), 0), RaftLoopTest::nothing));
        turn();
        assertEquals(List.of(1), outside.sent(Message.Propose.class).stream()
                .map(sent -> sent.proposals().size()).toList());
        assertEquals(1, patient.handedTerm());
    }

    /// They would overwrite what their clients have written since.
    @Test
    void proposalsOfAnyKindThatAreGivenUpWithoutALeaderAreNeverSentToTheNextOne() {
        begin(1, 2, 3);
        List<PendingProposal> givenUp = new ArrayList<>();
        ClientCall cancelled = ClientCall.unlimited();
        for (ClientCall call : List.of(cancelled, ClientCall.until(nowNs + 1))) {
            givenUp.add(proposeFor(call, 1, null));
            givenUp.add(proposeFor(call, 5_000, null));
            givenUp.add(proposeFor(call, 2, ADDITION));
        }
        proposeFor(ClientCall.until(nowNs + 2), 3, ADDITION);
        proposeFor(ClientCall.unlimited(), 4, null);
        cancelled.cancel();
        nowNs++;
        receive(new Heartbeat(1, 2, 1, 0, Context.EMPTY));

        assertEquals(List.of(3, 4), forwardedSizes().stream().sorted().toList());
        assertTrue(givenUp.stream().allMatch(PendingProposal::answered));
    }

    @Test
    void aProposalThatIsGivenUpDuringATransferIsNotSentToTheNextLeader() {
        beginTransfer();
        ClientCall call = ClientCall.unlimited();
        proposeFor(call, 1, null);
        proposeFor(ClientCall.unlimited(), 2, null);
        call.cancel();
        receive(new Heartbeat(1, 2, 2, 0, Context.EMPTY));

        assertEquals(List.of(2), forwardedSizes());
    }

    @Test
    void commandsPassAChangeThatWaitsForAnEarlierOne() {
        leadAndApplyFirstEntry();
        List<PendingProposal> all = List.of(proposeFor(ClientCall.unlimited(), 1, ADDITION),
                proposeFor(ClientCall.unlimited(), 1, ADDITION),
                proposeFor(ClientCall.unlimited(), 1, null));

        assertEquals(List.of(1L, 0L, 1L), all.stream().map(PendingProposal::handedTerm).toList());
    }

    @Test
    void proposalsThatTimeOutWithoutALeaderDoNotPileUp() {
        begin(1, 2, 3);
        propose(1, TICK_NS);
        var second = new WeakReference<>(propose(2, TICK_NS));
        nowNs += 2 * TICK_NS;
        turn();
        System.gc();
        assertTrue(second.refersTo(null));
    }

    @Test
    void proposalsForwardedDuringATransferReachTheNextLeaderOnce() {
        beginTransfer();
        forward(2, 1);
        receive(new Message.Vote(1, 2, 2, new EntryId(1, 1), true));
        forward(3, 2);
        receive(new Heartbeat(1, 2, 2, 0, Context.EMPTY));
        forward(2, 3);
        turn();
        assertEquals(List.of(1, 2, 3), forwardedSizes());
        assertTrue(outside.sent(Append.class).stream().allMatch(sent -> sent.lastIndex() <= 1));
    }

    @Test
    void proposalsForwardedDuringATransferAreAppendedIfItFails() {
        beginTransfer();
        forward(3, 1);
        stall(ELECTION_TICKS + 1);
        assertEquals(2, outside.sent(Append.class).stream()
                .mapToLong(Append::lastIndex).max().orElseThrow());
        receive(new Heartbeat(1, 2, 2, 0, Context.EMPTY));
        assertEquals(List.of(), forwardedSizes());
    }

    @Test
    void proposalsAreHeldWithinLimitsOfMemoryAndTime() {
        beginTransfer();
        forward(3, (int) HeldProposals.MAX_BYTES);
        forward(3, 1);
        receive(new Heartbeat(1, 2, 2, 0, Context.EMPTY));
        receive(new Message.Vote(1, 3, 3, new EntryId(1, 1), true));
        forward(2, 2);
        nowNs += 100 * TICK_NS + HeldProposals.GRACE_PERIOD_NS;
        turn();
        receive(new Heartbeat(1, 3, 3, 0, Context.EMPTY));
        assertEquals(List.of((int) HeldProposals.MAX_BYTES), forwardedSizes());
    }

    @Test
    void proposalsAreHeldThroughAnElectionThatOutlastsTheTransfer() {
        beginTransfer();
        forward(3, 1);
        receive(new Message.Vote(1, 2, 2, new EntryId(1, 1), true));
        nowNs += 110 * TICK_NS;
        turn();
        receive(new Heartbeat(1, 3, 3, 0, Context.EMPTY));
        assertEquals(List.of(1), forwardedSizes());
    }

    @Test
    void aStartingMemberThatKnowsTheLeaderKeepsItsElectionTimeout() {
        begin(1, 2, 3);
        receive(new Heartbeat(1, 2, 1, 0, Context.EMPTY));
        loop.tell(new RaftEvent.AdvanceTicks(2 * ELECTION_TICKS));
        turn();
        assertEquals(2, loop.view().leader());
    }

    @Test
    void aFollowerCampaignsInItsTurnWhenTheLeaderIsGone() {
        followAndLose(2);
        assertEquals(List.of(), outside.sent(Message.PreVote.class));

        nowNs += TICK_NS / 10;
        turn();
        assertEquals(2, outside.sent(Message.PreVote.class).size());

        tickInSilence(2 * ELECTION_TICKS - 1);
        assertTrue(outside.sent(Message.PreVote.class).size() >= 2 * 2 * ELECTION_TICKS);
    }

    @Test
    void aFollowerThatHasPromisedItsVoteLeavesItsTurnOut() {
        followAndLose(2);
        receive(new Message.PreVote(1, 3, 2, EntryId.ZERO));

        tickInSilence(2);

        assertEquals(List.of(new Message.PreVoteResponse(3, 1, 2, false)), outside.sent);
    }

    @Test
    void theLossOfAnotherFollowerChangesNothing() {
        followAndLose(3);
        tickInSilence(2);
        assertEquals(2, loop.view().leader());
    }

    @Test
    void withoutPreVoteOnlyTheTimeoutCounts() {
        preVote = false;
        followAndLose(2);
        tickInSilence(2);
        assertEquals(2, loop.view().leader());
    }

    private void followAndLose(long member) {
        begin(1, 2, 3);
        receive(new Heartbeat(1, 2, 1, 0, Context.EMPTY));
        outside.sent.clear();
        loop.tell(new RaftEvent.Gone(member));
        turn();
    }

    @Test
    void onlyCommandsWithATermWhoseClientsStillWaitAreRepeatedUnderTheNextLeader() {
        begin(1, 2, 3);
        receive(new Heartbeat(1, 2, 1, 0, Context.EMPTY));
        proposeFor(ClientCall.unlimited(), 1, null);
        outside.takesTermProposals = true;
        proposeFor(ClientCall.unlimited(), 2, ADDITION);
        proposeFor(ClientCall.unlimited(), 3, null);
        ClientCall impatient = ClientCall.unlimited();
        proposeFor(impatient, 4, null);
        impatient.cancel();
        outside.forwarded.clear();

        appendFirstEntryOfTermTwo(EntryId.ZERO);
        assertEquals(List.of(), outside.forwarded, "its entry could still be applied");
        loop.tell(new RaftEvent.Applied(1));
        turn();

        assertRepeatedToThree(3);
        assertEquals(List.of(1, 2), forwardedSizes());
    }

    @Test
    void aDeposedLeaderRepeatsItsOwnProposal() {
        leadAndApplyFirstEntry();
        outside.takesTermProposals = true;
        proposeFor(ClientCall.unlimited(), 5, null);

        appendFirstEntryOfTermTwo(new EntryId(1, 1));
        loop.tell(new RaftEvent.Applied(2));
        turn();

        assertRepeatedToThree(5);
    }

    private void appendFirstEntryOfTermTwo(EntryId previous) {
        long index = previous.index() + 1;
        receive(new Append(1, 3, 2, previous,
                List.of(new Entry(2, index, EntryKind.NORMAL, Payload.EMPTY)), index));
    }

    private void assertRepeatedToThree(int bytes) {
        assertEquals(1, outside.forwarded.size());
        TermProposal sent = outside.forwarded.getFirst();
        assertEquals(List.of(3L, 2L), List.of(sent.to(), sent.term()));
        assertEquals(List.of(bytes), sent.commands().stream().map(Payload::sizeBytes).toList());
    }

    @Test
    void aProposalWithATermIsAppendedOnlyInThatTermAndNeverPassedOn() {
        beginTransfer();
        forwardFor(1);
        stall(ELECTION_TICKS + 1);
        forwardFor(2);
        assertEquals(2, outside.sent(Append.class).stream()
                .mapToLong(Append::lastIndex).max().orElseThrow(), "the transfer was aborted");

        loop.tell(new RaftEvent.MoveLeader(2, nowNs + 100 * TICK_NS, Runnable::run, unused -> { }));
        forwardFor(1);
        receive(new Heartbeat(1, 2, 2, 0, Context.EMPTY));
        forwardFor(2);
        assertEquals(List.of(), forwardedSizes());
    }

    private void forwardFor(long term) {
        loop.tell(new RaftEvent.Forwarded(
                new TermProposal(1, 3, term, List.of(CommandPayload.ofBytes(new byte[1]))),
                RaftLoopTest::nothing));
        turn();
    }

    private void beginTransfer() {
        lead(1, 2, 3);
        receive(AppendResponse.accept(1, 2, 1, 1));
        loop.tell(new RaftEvent.MoveLeader(2, nowNs + 100 * TICK_NS, Runnable::run, unused -> { }));
    }

    private void forward(long from, int bytes) {
        receive(new Message.Propose(1, from,
                List.of(Proposal.normal(CommandPayload.ofBytes(new byte[bytes])))));
    }

    private List<Integer> forwardedSizes() {
        return outside.sent(Message.Propose.class).stream()
                .flatMap(sent -> sent.proposals().stream())
                .map(proposal -> proposal.payload().sizeBytes()).toList();
    }

    private PendingProposal propose(long id, long timeoutNs) {
        return submit(new PendingProposal(id, CommandPayload.ofBytes(new byte[1]), nowNs,
                nowNs + timeoutNs, Runnable::run, PendingProposal.Waiter.NONE));
    }

    private PendingProposal submit(PendingProposal proposal) {
        registry.add(proposal);
        loop.propose(proposal);
        turn();
        return proposal;
    }

    /// @param change null for a command
    private PendingProposal proposeFor(ClientCall call, int bytes, ConfChange change) {
        var proposal = new PendingProposal(registry.size(), CommandPayload.ofChange(new byte[bytes],
                change), nowNs, nowNs + 100 * TICK_NS, Runnable::run, PendingProposal.Waiter.NONE);
        proposal.madeBy(call, WritePriority.NORMAL);
        return submit(proposal);
    }

    private static void nothing() {
        // the test does not need this callback
    }

    private void begin(long... voters) {
        LogTail log = new LogTail(
                new InitialState(HardState.EMPTY, ConfState.ofVoters(voters)),
                SnapshotMeta.NONE, List.of(), 1 << 20);
        RaftNode node = new RaftNode(RaftConfig.of(1, bound -> 0), log, 0);
        RaftLoop.Timing timing = new RaftLoop.Timing(TICK_NS, ELECTION_TICKS, preVote,
                1000 * TICK_NS, true, new LogRetention.Sizes(100, 1 << 20, 0), 0);
        loop = new RaftLoop(node, log, timing, outside, registry, () -> wakes++);
        loop.doWork(nowNs);
    }

    /// Makes the member lead term 1, with its first entry only on its own disk.
    private void lead(long... voters) {
        begin(voters);
        loop.onStart();
        turn();
        for (long voter : voters) {
            if (voter != 1) {
                loop.tell(new RaftEvent.Received(new Message.PreVoteResponse(1, voter, 1, false),
                        RaftLoopTest::nothing));
                turn();
                loop.tell(new RaftEvent.Received(
                        new VoteResponse(1, voter, 1, false), RaftLoopTest::nothing));
                turn();
            }
        }
        turn();
        assertTrue(loop.view().leads());
    }

    /// Runs ticks while the disk is stalled and member 2 responds to every heartbeat.
    private void stall(int ticks) {
        for (int i = 0; i < ticks; i++) {
            nowNs += TICK_NS;
            loop.doWork(nowNs);
            loop.tell(new RaftEvent.Received(
                    new HeartbeatResponse(1, 2, 1, Context.EMPTY), RaftLoopTest::nothing));
            turn();
        }
    }

    private void turn() {
        while (loop.doWork(nowNs) > 0) {
            outside.reportPersisted(loop);
        }
    }

    private static final class Read implements ReadRequest {

        private boolean ran;
        private boolean needsView = true;

        @Override
        public boolean needsView() {
            return needsView;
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
        public void run() {
            ran = true;
        }

        @Override
        public void refuse(KvException refusal) {
            throw new AssertionError(refusal);
        }
    }
}
