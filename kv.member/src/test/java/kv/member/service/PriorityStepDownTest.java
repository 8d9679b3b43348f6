package kv.member.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Stream;
import kv.member.cluster.version.LeaderPreference;
import kv.member.cluster.version.LeaderPreference.OperatorChoice;
import kv.member.consensus.RaftEvent;
import kv.member.loop.Loop;
import kv.raft.Status;
import kv.raft.model.HardState;
import org.junit.jupiter.api.Test;

/// Member 1 leads with priority 2. The test plays its raft loop, in which no transfer succeeds.
class PriorityStepDownTest {

    private static final long LEARNER = 9;

    private final Map<Long, LeaderPreference> reports = new HashMap<>();
    private final List<Long> targets = new ArrayList<>();
    private long term = 5;
    private long lastIndex = 10;
    private long maxMatch = Long.MAX_VALUE;
    private long nowNs;
    private final LeaderPriorities priorities =
            new LeaderPriorities(1, OptionalLong.of(2), () -> true, () -> reports, List::of);
    private final Loop loop =
            new PriorityStepDown(priorities, this::onRaftEvent, unused -> lastIndex++, 1_000)
                    .loop();

    private void onRaftEvent(RaftEvent event) {
        if (event instanceof RaftEvent.Inspect inspect) {
            inspect.answer().accept(new Status(1, null, new HardState(term, 1, 10),
                    new Status.Indexes(1, lastIndex, lastIndex, 10), null,
                    reports.keySet().stream().map(id -> new Status.Peer(id,
                            Math.min(lastIndex, maxMatch), 0, Status.Flow.REPLICATE, true,
                            id == LEARNER)).toList()));
        } else {
            targets.add(((RaftEvent.MoveLeader) event).target());
        }
    }

    private void report(long id, long priority, boolean fit, Long... unreachedIds) {
        reports.put(id,
                new LeaderPreference(priority, fit, OperatorChoice.NONE, List.of(unreachedIds)));
    }

    private List<Long> targetsWithin(int seconds) {
        targets.clear();
        for (int i = 0; i < 3 * seconds; i++) {
            loop.doWork(nowNs);
            nowNs = loop.nextDeadlineNs();
        }
        return targets;
    }

    @Test
    void handsOverToTheHighestAfterTenTimeoutsOfOneTerm() {
        report(2, 3, true);
        report(3, 4, true);
        assertEquals(List.of(), targetsWithin(10));
        term++;
        assertEquals(List.of(), targetsWithin(10));
        assertEquals(List.of(3L), targetsWithin(1));
    }

    @Test
    void staysWithoutAFitVoterOfHigherPriority() {
        report(2, 2, true);
        report(3, 3, false);
        report(6, 0, true);
        report(LEARNER, 3, true);
        reports.put(4L, LeaderPreference.NONE);
        assertEquals(List.of(), targetsWithin(60));
        assertEquals(-1, priorities.rank(5), "it does not respond");
        assertEquals(List.of(2L, -1L, 3L, 0L),
                Stream.of(2, 3, 4, 6).map(priorities::rank).toList());
    }

    @Test
    void waitsWhileEitherEndReportsABrokenLinkOfTheCandidate() {
        report(2, 3, true, 3L);
        reports.put(3L, LeaderPreference.NONE);
        assertEquals(List.of(), targetsWithin(60));
        report(2, 3, true);
        report(LEARNER, LeaderPreference.NO_PRIORITY, false, 2L);
        assertEquals(List.of(), targetsWithin(60));
        report(LEARNER, LeaderPreference.NO_PRIORITY, false);
        long indexBefore = lastIndex;
        assertEquals(List.of(2L), targetsWithin(11));
        assertEquals(indexBefore + 1, lastIndex, "a new probe precedes the transfer");
    }

    @Test
    void aDeadVoterAndTheLinksOfOthersDoNotPreventATransfer() {
        long deadId = 5;
        report(2, 3, true, deadId);
        report(3, 4, true, deadId, 4L);
        reports.put(4L, LeaderPreference.NONE);
        assertEquals(List.of(2L), targetsWithin(11));
    }

    @Test
    void anIdleVoterThatMissesTheProbeBeginsAgain() {
        report(2, 3, true);
        maxMatch = lastIndex;
        assertEquals(List.of(), targetsWithin(60));
        maxMatch = Long.MAX_VALUE;
        assertEquals(List.of(), targetsWithin(10));
        assertEquals(List.of(2L), targetsWithin(1));
    }

    @Test
    void attemptsBecomeHourlyUntilACalmResetsThePause() {
        report(2, 3, true);
        assertEquals(9, targetsWithin(3_600).size());
        assertEquals(3, targetsWithin(3 * 3_600).size());
        reports.clear();
        targetsWithin(7_200);
        report(2, 3, true);
        assertEquals(2, targetsWithin(31).size());
    }

    @Test
    void anOperatorsChoiceOutlastsItsReportButNotItsTerm() {
        reports.put(2L, new LeaderPreference(3, true, new OperatorChoice(1, term), List.of()));
        priorities.onReports();
        reports.put(2L, new LeaderPreference(3, true, new OperatorChoice(3, term + 1), List.of()));
        priorities.onReports();
        assertEquals(List.of(), targetsWithin(60));
        term++;
        assertEquals(List.of(2L), targetsWithin(11));
    }

    @Test
    void leavesTheTransfersOfAnOperatorAndOfAStopAlone() {
        report(2, 3, true);
        var choice = new OperatorChoice(3, term + 1);
        priorities.onMoveRequested(choice);
        priorities.onMoveEnded(new OperatorChoice(4, term + 1), OperatorChoice.NONE);
        assertEquals(List.of(), targetsWithin(60));
        priorities.onMoveEnded(choice, OperatorChoice.NONE);
        assertEquals(List.of(2L), targetsWithin(11));
        priorities.onStopping();
        assertEquals(List.of(), targetsWithin(60));
        assertFalse(priorities.local().fit());
    }
}
