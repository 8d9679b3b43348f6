package kv.member.consensus;

import static kv.member.consensus.ScriptedWrite.APPLIED;
import static kv.member.consensus.ScriptedWrite.WAITING;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import kv.api.ErrorCode;
import kv.member.consensus.ScriptedCluster.Packet;
import kv.raft.Status;
import kv.raft.model.ConfState;
import kv.raft.model.Entry;
import kv.raft.model.EntryId;
import kv.raft.model.EntryKind;
import kv.raft.model.InvariantError;
import kv.raft.model.Message;
import kv.raft.model.Payload;
import kv.raft.model.SnapshotMeta;
import kv.transport.peer.TermProposalResult;
import org.junit.jupiter.api.Test;

/// How a member that is behind gets a snapshot or older entries, and how the log is cut.
class CatchUpTest {

    private static final ConfState VOTERS = ConfState.ofVoters(1, 2, 3);

    private final ScriptedCluster cluster = new ScriptedCluster(3);
    private final ScriptedMember one = cluster.member(1);
    private final ScriptedMember two = cluster.member(2);
    private final ScriptedMember three = cluster.member(3);

    @Test
    void aMemberContinuesWithTheEntriesAfterItsSnapshot() {
        fallBehindTheLeadersLog();
        cluster.tick(1);

        assertEquals(APPLIED, two.put("b").outcome());

        assertEquals(List.of("a", "b"), two.appliedWrites());
        assertEquals(List.of("mark 2, release 2"), two.outputs.notes);
        assertEquals(3, two.log.firstIndex());
    }

    /// Otherwise, after a crash, the member would start with a log that does not continue its
    /// state.
    @Test
    void neitherASnapshotNorALaterEntryIsAcknowledgedBeforeItIsInstalled() {
        fallBehindTheLeadersLog();
        two.stateMachine.pause();
        cluster.tick(1);
        var next = new Entry(1, 3, EntryKind.NORMAL, Payload.EMPTY);
        one.put("b");
        two.receive(new Message.Append(2, 1, 1, new EntryId(1, 2), List.of(next), 2));
        assertEquals(1, progressOfTwo().match());

        cluster.drop(packet -> packet.to() == two.id);
        two.stateMachine.resume();
        cluster.runUntilIdle();

        assertEquals(3, progressOfTwo().match());
    }

    @Test
    void aSnapshotIsNotInstalledBeforeTheLogRecordsIt() {
        fallBehindTheLeadersLog();
        two.outputs.diskStalled = true;

        cluster.tick(1);

        assertEquals(List.of(), two.appliedWrites());
    }

    @Test
    void aSnapshotThatIsLostIsSentAgain() {
        fallBehindTheLeadersLog();
        cluster.drop(packet -> packet.is(Message.InstallSnapshot.class));
        cluster.tick(1);

        cluster.heal();
        cluster.tick(1);

        assertEquals(List.of("a"), two.appliedWrites());
    }

    @Test
    void aSnapshotOfWhatTheMemberHasIsDiscarded() {
        one.put("a");

        two.receive(new Message.InstallSnapshot(2, 1, 1, new SnapshotMeta(1, 1, VOTERS)));

        assertEquals(List.of("ignore snapshot 1"), two.outputs.notes);
        assertEquals(List.of("a"), two.appliedWrites());
    }

    @Test
    void anOlderSnapshotIsDiscardedWhileANewerOneIsInstalled() {
        fallBehindTheLeadersLog();
        two.stateMachine.pause();
        cluster.tick(1);

        two.receive(new Message.InstallSnapshot(2, 1, 1, new SnapshotMeta(1, 1, VOTERS)));

        assertEquals(List.of("ignore snapshot 1"), two.outputs.notes);
    }

    /// The Raft core uses the members of a snapshot as soon as it has accepted the snapshot.
    @Test
    void theMemberListMayDifferFromRaftsOnlyWhileASnapshotIsInstalled() {
        var otherMembers = new RaftEvent.Listed(ConfState.ofVoters(1, 2));
        fallBehindTheLeadersLog();
        two.stateMachine.pause();
        cluster.tick(1);
        two.sendEvent(otherMembers);

        three.outputs.diskStalled = true;
        one.put("b");

        assertThrows(InvariantError.class, () -> three.sendEvent(otherMembers));
    }

    /// A member campaigns only when it has applied all that is committed.
    @Test
    void aMemberCanBeElectedRightAfterItsSnapshot() {
        fallBehindTheLeadersLog();
        cluster.tick(1);

        cluster.elect(two);

        assertEquals(APPLIED, two.put("b").outcome());
    }

    /// A starting member would otherwise wait until the write that publishes its URLs times out.
    @Test
    void aSnapshotFailsOnlyTheMembersOwnWritesThatAreUnderWay() {
        fallBehindTheLeadersLog();
        cluster.drop(Packet::isProposal);
        ScriptedWrite own = two.putInternal("own", 0);
        ScriptedWrite ofClient = two.put("client");
        two.outputs.unreachable.add(one.id);
        ScriptedWrite unsent = two.putInternal("unsent", 0);

        cluster.tick(1);

        own.assertFailedWith(ErrorCode.TIMEOUT);
        assertEquals(List.of(WAITING, WAITING), List.of(ofClient.outcome(), unsent.outcome()));
    }

    @Test
    void theLogIsCutWhereTheEngineIsDurable() {
        one.put("a");
        one.put("b");

        syncEngine(two, 2);

        assertEquals(List.of("mark 2, release 2"), two.outputs.notes);
        assertEquals(3, two.log.firstIndex());
        syncEngine(two, 3);
        assertEquals(4, two.log.firstIndex());
    }

    /// The first parts of a large entry reach the engine before the entry is reported as applied.
    @Test
    void theLogIsNotCutAtAnEntryThatIsNotReportedAsApplied() {
        two.stateMachine.pause();
        one.put("a");

        syncEngine(two, 2);

        assertEquals(List.of(), two.outputs.notes);
    }

    @Test
    void aSyncFromBeforeASnapshotIsNotRecordedAfterIt() {
        fallBehindTheLeadersLog();
        cluster.tick(1);
        two.outputs.notes.clear();

        syncEngine(two, 1);

        assertEquals(List.of(), two.outputs.notes);
    }

    @Test
    void aLeaderKeepsWhatAMemberLacksUnlessASnapshotIsCheaper() {
        cluster.isolate(two);
        one.put("a");
        syncEngine(one, 2);
        assertEquals(2, one.log.firstIndex());

        one.put("large", 2 << 20);
        syncEngine(one, 3);
        assertEquals(4, one.log.firstIndex());
    }

    @Test
    void entriesThatHaveLeftMemoryAreReadBackForAMemberThatIsBehind() {
        cluster.isolate(two);
        one.put("a", 1 << 20);
        one.put("b");
        assertTrue(one.log.heldBytes() < 1 << 20);

        cluster.heal();
        cluster.tick(1);

        assertEquals(List.of("a", "b"), two.appliedWrites());
        assertEquals(List.of("load from 2"), one.outputs.notes);
    }

    @Test
    void committedEntriesThatWaitForApplyLeaveMemoryAndAreStillApplied() {
        two.log.limitBacklog(1 << 10);
        two.stateMachine.pause();
        one.put("a", 1 << 20);
        one.put("b", 1 << 20);
        assertEquals(0, two.log.heldBytes());

        two.stateMachine.resume();
        cluster.runUntilIdle();

        assertEquals(List.of("a", "b"), two.appliedWrites());
    }

    @Test
    void aLeaderStopsStreamingToAMemberWhoseMessagesAreLost() {
        cluster.isolate(two);
        assertEquals(Status.Flow.REPLICATE, progressOfTwo().flow());

        one.sendEvent(new RaftEvent.Unreachable(two.id));

        assertEquals(Status.Flow.PROBE, progressOfTwo().flow());
    }

    @Test
    void aSlowDiskHoldsBackTheLeadersAppendsButNoOtherMessages() {
        two.outputs.diskStalled = true;
        cluster.tick(1);
        three.put("a");
        three.outputs.forwardResult = TermProposalResult.UNSUPPORTED;
        three.put("b");
        assertTrue(two.unreleasedPackets > 0);
        assertEquals(0, one.unreleasedPackets);

        two.outputs.diskStalled = false;
        cluster.runUntilIdle();

        assertEquals(0, two.unreleasedPackets);
    }

    @Test
    void aMemberThatHasLostItsLogIsReportedAndGetsNoEntries() {
        one.put("a");
        ScriptedMember emptied = cluster.restartEmpty(two.id);

        one.put("b");
        cluster.tick(5);

        assertEquals(List.of("member 2 has lost its log"), one.outputs.notes);
        assertEquals(List.of(), emptied.appliedWrites());
    }

    /// Makes member 2 miss entry 2, which the leader has compacted out of its log.
    private void fallBehindTheLeadersLog() {
        cluster.isolate(two);
        one.put("a");
        one.compactLog();
        cluster.heal();
    }

    private void syncEngine(ScriptedMember member, long index) {
        member.sendEvent(
                new RaftEvent.Synced(new SnapshotMeta(index, 1, VOTERS), 0, Long.MAX_VALUE));
    }

    private Status.Peer progressOfTwo() {
        return one.status().peers().get(1);
    }
}
