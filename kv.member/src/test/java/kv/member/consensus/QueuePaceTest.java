package kv.member.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import kv.member.consensus.command.CommandPayload;
import kv.member.consensus.command.PendingProposal;
import org.junit.jupiter.api.Test;

class QueuePaceTest {

    private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long TIMEOUT_MS = 7_000;

    private final QueuePace pace = new QueuePace();
    private long nowNs = TimeUnit.HOURS.toNanos(1);

    private PendingProposal arrivedBefore(long ms) {
        long startNs = nowNs - ms * MS;
        return new PendingProposal(0, CommandPayload.ofBytes(new byte[1]), startNs,
                startNs + TIMEOUT_MS * MS, Runnable::run, PendingProposal.Waiter.NONE);
    }

    private PendingProposal start() {
        PendingProposal proposal = arrivedBefore(0);
        pace.onStart(proposal, nowNs);
        return proposal;
    }

    private void measureAfter(long ms) {
        nowNs += ms * MS;
        pace.measure(nowNs);
    }

    private void finishAfter(long... roundsMs) {
        for (long ms : roundsMs) {
            start().claim();
            measureAfter(ms);
        }
    }

    private long expectedMs(long waitedMs) {
        return pace.expectedNs(arrivedBefore(waitedMs), nowNs) / MS;
    }

    @Test
    void theReserveIsAnEighthOfTheWaitInABusyQueue() {
        finishAfter(400, 400, 400);

        assertEquals(400 + 50, expectedMs(400));
        assertEquals(400 + 100, expectedMs(4_000));
    }

    @Test
    void aPauseEndsTheReserveWhileItLasts() {
        finishAfter(400, 400, 400);
        start();

        measureAfter(1_300);
        assertEquals(400 + 100, expectedMs(4_000));
        measureAfter(1);
        assertEquals(400, expectedMs(4_000));
    }

    @Test
    void aPauseThatOutlastsTheTimeoutCountsOnce() {
        finishAfter(10, 10, TIMEOUT_MS, 3_000);

        assertEquals(0, expectedMs(0));
    }

    @Test
    void timesTheLastOfTheProposalsThatStartTogetherAndNoLaterOne() {
        finishAfter(400);
        start().claim();
        PendingProposal last = start();
        measureAfter(100);
        start();

        last.claim();
        measureAfter(100);

        assertEquals(200, expectedMs(0));
    }

    @Test
    void anEmptyQueueLeavesNoMeasurementBehind() {
        finishAfter(400, 400, 400);
        start().claim();

        pace.clear();
        assertEquals(0, expectedMs(4_000));
        measureAfter(400);
        finishAfter(400);
        assertEquals(0, expectedMs(4_000));
    }
}
