package kv.member.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.LongStream;
import kv.raft.model.Message;
import kv.raft.model.SoftState.RoleKind;
import org.junit.jupiter.api.Test;

class ElectionHistoryTest {

    private static final long SELF = 9;

    private final ElectionHistory elections = new ElectionHistory();

    private static RaftView view(long term, long leader) {
        return new RaftView(term, leader, leader == SELF ? RoleKind.LEADER : RoleKind.FOLLOWER);
    }

    private String elect(long term, long leader) {
        elections.onLeaderKnown(view(term, leader), 10, 100);
        ElectionHistory.Election last = elections.latest().getLast();
        return last.cause() + " " + last.previousLeader() + " " + last.leaderlessNs();
    }

    @Test
    void namesTheCauseAndTheTimeWithoutALeader() {
        assertEquals("UNKNOWN 0 0", elect(2, 1));
        elections.onPeerExit(1, view(2, 1), 70);
        assertEquals("GONE 1 30", elect(3, 2));
        elections.onMessage(new Message.TimeoutNow(3, 2, 3));
        assertEquals("TRANSFER 2 90", elect(4, 3));
        elections.onSlowDiskTransfer();
        elections.onMessage(new Message.Vote(3, 1, 5, null, true));
        assertEquals("DISK 3 90", elect(5, 1));
    }

    @Test
    void aFalseReportOrAFailedTransferIsNotTheCauseOfALaterElection() {
        elect(2, 1);
        elections.onPeerExit(1, view(2, 1), 70);
        elect(2, 1);
        elections.onPeerExit(3, view(2, 1), 70);
        elections.onMessage(new Message.TimeoutNow(2, 1, 2));
        assertEquals("SILENT 1 90", elect(4, SELF));
        assertEquals(2, elections.latest().size());
    }

    @Test
    void theTimeWithoutALeaderBeginsWithTheFirstReportOfItsExit() {
        elect(2, 1);
        elections.onPeerExit(1, view(2, 1), 70);
        elections.onPeerExit(1, view(2, 1), 80);
        elect(3, 0);
        assertEquals("GONE 1 30", elect(3, 2));
        assertEquals(2, elections.latest().getLast().leader());
    }

    @Test
    void aCauseThatThisMemberHasNotSeenIsLeftOut() {
        assertEquals("UNKNOWN 0 0", elect(2, SELF), "it has known no leader since its start");
        assertEquals("UNKNOWN 9 90", elect(3, SELF), "it has lost its followers");
        assertEquals("UNKNOWN 9 90", elect(4, 1));
        assertEquals("UNKNOWN 1 90", elect(5, 2), "it may have been cut off");
        elections.onPeerExit(2, view(5, 2), 70);
        assertEquals("UNKNOWN 2 30", elect(7, 1), "term 6 may have had a leader");
    }

    @Test
    void aLeaderThatIsReplacedBeforeTheFirstTickWasLastHeardAtItsElection() {
        elections.onLeaderKnown(view(2, 1), 0, 1_000);
        elections.onLeaderKnown(view(3, 2), 0, 1_005);

        assertEquals(5, elections.latest().getLast().leaderlessNs());
    }

    @Test
    void keepsOnlyTheLatestElections() {
        LongStream.rangeClosed(1, 20).forEach(term -> elect(term, 1));
        assertEquals(13, elections.latest().getFirst().term());
    }
}
