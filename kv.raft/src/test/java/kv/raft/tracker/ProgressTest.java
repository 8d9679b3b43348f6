package kv.raft.tracker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class ProgressTest {

    private final Progress progress = new Progress(2, 10, new Inflights(2, 100));

    @Test
    void aProbeWaitsForAResponseAfterOneMessage() {
        progress.sent(0, 10 * 0, 3);
        assertTrue(progress.isPaused());
        assertEquals(10, progress.next());
        assertTrue(progress.acknowledge(4));
        assertFalse(progress.isPaused());
    }

    @Test
    void aStreamRunsAheadUntilItsWindowIsFull() {
        progress.becomeReplicate();
        progress.sent(3, 10 * 3, 0);
        assertEquals(4, progress.next());
        assertFalse(progress.isPaused());
        progress.sent(1, 10 * 1, 0);
        assertEquals(5, progress.next());
        assertTrue(progress.isPaused());
        assertTrue(progress.isWindowFull());
    }

    @Test
    void aMessageLeavesTheWindowWithItsLastEntry() {
        progress.becomeReplicate();
        progress.sent(3, 10 * 3, 0);
        progress.sent(1, 10 * 1, 0);
        progress.inflights().freeTo(2);
        assertTrue(progress.isWindowFull());
        progress.inflights().freeTo(3);
        assertFalse(progress.isWindowFull());
    }

    @Test
    void aSuspectedLossLetsAFullStreamProbe() {
        progress.becomeReplicate();
        progress.sent(1, 100, 0);
        assertTrue(progress.isPaused());
        progress.suspectLoss();
        assertFalse(progress.isPaused());
    }

    @Test
    void aRejectedProbeContinuesAtTheHintButNotBelowTheMatch() {
        assertTrue(progress.retreat(9, 5));
        assertEquals(6, progress.next());
        progress.acknowledge(5);
        assertTrue(progress.retreat(5, 1));
        assertEquals(6, progress.next());
    }

    @Test
    void aLateRejectionIsIgnored() {
        assertFalse(progress.retreat(7, 5), "not the probe that is under way");
        progress.acknowledge(9);
        progress.becomeReplicate();
        assertFalse(progress.retreat(9, 5), "matched since");
    }

    @Test
    void aRejectedStreamRestartsAtTheMatch() {
        progress.acknowledge(9);
        progress.becomeReplicate();
        progress.sent(5, 10 * 5, 0);
        assertTrue(progress.retreat(12, 3));
        assertEquals(10, progress.next());
    }

    @Test
    void aSnapshotPausesReplicationUntilItsResultIsKnown() {
        progress.becomeSnapshot(20);
        assertTrue(progress.isPaused());
        progress.becomeProbe();
        assertEquals(21, progress.next());
        progress.becomeSnapshot(30);
        progress.abandonSnapshot();
        assertEquals(1, progress.next());
        assertTrue(progress.isProbing());
    }

    @Test
    void aDoubtIsSettledByItsOwnAnswerOnly() {
        progress.acknowledge(9);
        long first = progress.startLossCheck();
        assertTrue(progress.isPaused());
        assertEquals(0, progress.countedMatch());
        assertEquals(first, progress.startLossCheck(), "it is still the same check");
        progress.acknowledge(9);
        assertEquals(9, progress.countedMatch());
        assertFalse(progress.answersLossCheck(first), "no check is in progress");
        long second = progress.startLossCheck();
        assertFalse(progress.answersLossCheck(first), "a late response to an earlier check");
        assertTrue(progress.answersLossCheck(second));
    }

    @Test
    void aMemberThatLostEntriesIsInactiveUntilItHasThemAgain() {
        progress.acknowledge(9);
        progress.recentActive(true);
        progress.startLossCheck();
        assertTrue(progress.refuse());
        assertFalse(progress.refuse(), "told once");
        progress.resume();
        progress.recentActive(true);
        assertTrue(progress.isPaused());
        assertFalse(progress.isRecentActive());
        assertFalse(progress.acknowledge(9), "a late one, from before");
        assertEquals(0, progress.countedMatch());
        progress.passLossCheck();
        assertTrue(progress.isProbing());
        assertEquals(9, progress.countedMatch());
    }

    @Test
    void aLossCheckIsNotEndedByAnOlderAcknowledgement() {
        progress.acknowledge(9);
        progress.startLossCheck();
        progress.acknowledge(8);
        assertEquals(0, progress.countedMatch());
    }

    @Test
    void aPassedLossCheckDoesNotInterruptASnapshot() {
        progress.startLossCheck();
        progress.becomeSnapshot(20);
        progress.passLossCheck();
        assertTrue(progress.isReceivingSnapshot());
    }

    @Test
    void aCommitIndexIsSentAgainIfItsEntriesMayBeLost() {
        progress.acknowledge(9);
        progress.becomeReplicate();
        progress.sent(1, 10, 10);
        progress.retreat(10, 9);
        assertCommitIsSentAgain();
        progress.becomeProbe();
        assertCommitIsSentAgain();
        progress.becomeSnapshot(10);
        progress.abandonSnapshot();
        assertCommitIsSentAgain();
    }

    private void assertCommitIsSentAgain() {
        progress.becomeReplicate();
        progress.sent(1, 10, 9);
        assertTrue(progress.canLearnCommit(10));
        progress.sent(0, 0, 10);
    }

    @Test
    void aCommitIndexIsSentOnce() {
        progress.acknowledge(9);
        progress.becomeReplicate();
        assertTrue(progress.canLearnCommit(5));
        progress.sent(0, 10 * 0, 5);
        assertFalse(progress.canLearnCommit(5));
        assertTrue(progress.canLearnCommit(6));
        progress.sent(0, 10 * 0, 9);
        assertFalse(progress.canLearnCommit(12), "it holds nothing above 9");
    }
}
