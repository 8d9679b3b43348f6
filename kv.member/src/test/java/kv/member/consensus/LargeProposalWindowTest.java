package kv.member.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import kv.api.service.ClientCall;
import kv.member.consensus.command.CommandPayload;
import kv.member.consensus.command.PendingProposal;
import kv.member.consensus.command.WindowSize;
import kv.member.consensus.command.WritePriority;
import org.junit.jupiter.api.Test;

/// The pace that the window measures, and when it takes started proposals for lost.
class LargeProposalWindowTest implements LargeProposalWindow.LoadShedding {

    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final CommandPayload HALF_WINDOW = CommandPayload.ofBytes(new byte[1 << 19]);
    private static final CommandPayload FOUR_WINDOWS = CommandPayload.ofBytes(new byte[1 << 22]);

    private final LargeProposalWindow window =
            new LargeProposalWindow(() -> false, this, new WindowSize(1 << 20));
    private final ArrayDeque<PendingProposal> started = new ArrayDeque<>();
    private final Set<PendingProposal> ended = new HashSet<>();
    private long timeoutSeconds = 1_000;
    /// The time that the window has last expected from a start to its result.
    private long expectedNs;

    @Override
    public boolean isInFlight(PendingProposal proposal) {
        return !ended.contains(proposal);
    }

    @Override
    public boolean drops(PendingProposal proposal, long resultNs, long drainNs,
            PendingProposal newest, long nowNs) {
        expectedNs = resultNs;
        return false;
    }

    private void add(int count, CommandPayload payload) {
        for (int i = 0; i < count; i++) {
            var proposal = new PendingProposal(1, payload, 0, timeoutSeconds * SECOND_NS,
                    Runnable::run, PendingProposal.Waiter.NONE);
            proposal.madeBy(ClientCall.unlimited(), WritePriority.NORMAL);
            window.add(proposal);
        }
    }

    private void turn(long second) {
        window.releaseFinished(second * SECOND_NS);
        window.startAllowed(started, second * SECOND_NS);
    }

    /// Ends the oldest started proposal, and returns the seconds that the next is expected to take.
    private long finishAt(long second) {
        ended.add(started.remove());
        turn(second);
        return Math.round((double) expectedNs / SECOND_NS);
    }

    @Test
    void timesOneProposalAfterTheOther() {
        add(40, HALF_WINDOW);
        turn(0);

        assertEquals(0, finishAt(1) + finishAt(8) + finishAt(9));
        assertEquals(8, finishAt(16));
    }

    @Test
    void aSmallerProposalIsExpectedToNeedOnlyItsOwnWindow() {
        add(2, FOUR_WINDOWS);
        add(40, HALF_WINDOW);
        turn(0);

        assertEquals(0, finishAt(8));
        assertEquals(3, finishAt(16));
    }

    @Test
    void aLostProposalIsNoMeasurement() {
        timeoutSeconds = 5;
        add(9, FOUR_WINDOWS);
        turn(0);

        assertEquals(0, finishAt(8) + finishAt(16) + finishAt(24));
    }

    @Test
    void anEmptyQueueEndsTheRunningMeasurement() {
        add(1, FOUR_WINDOWS);
        turn(0);
        turn(1);
        add(9, FOUR_WINDOWS);

        assertEquals(0, finishAt(8) + finishAt(16));
        assertEquals(8, finishAt(24));
    }

    @Test
    void measuresAgainAfterTheWindowWasLost() {
        add(9, FOUR_WINDOWS);
        turn(0);
        window.releaseLost();
        started.clear();
        turn(0);

        assertEquals(0, finishAt(8));
        assertEquals(8, finishAt(16));
    }

    @Test
    void onlyAnAppliedProposalShowsThatTheEarlierOnesAreLost() {
        add(9, HALF_WINDOW);
        turn(0);
        ended.add(started.getLast());
        turn(1);
        assertEquals(2, started.size(), "it has failed before it was sent");

        started.getLast().handOver(2, true);
        turn(timeoutSeconds);
        assertEquals(2, started.size(), "it is lost itself");

        turn(timeoutSeconds - 1);
        assertEquals(4, started.size());
    }
}
