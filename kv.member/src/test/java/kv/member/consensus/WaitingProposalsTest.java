package kv.member.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import kv.api.ErrorCode;
import kv.api.KvException;
import kv.api.pb.etcdserverpb.InternalRaftRequest;
import kv.api.service.ClientCall;
import kv.member.call.UndoableCall;
import kv.member.consensus.command.CommandPayload;
import kv.member.consensus.command.PendingProposal;
import kv.member.consensus.command.ProposalRegistry;
import kv.member.consensus.command.WriteAdmission;
import kv.member.consensus.command.WritePriority;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WaitingProposalsTest {

    private static final long DEADLINE = 100;

    private final WriteAdmission budget = new WriteAdmission(1 << 20);
    private final ProposalRegistry registry = new ProposalRegistry(budget);
    private final WaitingProposals waiting =
            new WaitingProposals(registry, startNs -> ErrorCode.TIMEOUT, PendingProposal::run);
    private final List<String> outcomes = new ArrayList<>();

    private PendingProposal enter(long id) {
        CommandPayload payload = CommandPayload.of(InternalRaftRequest.getDefaultInstance());
        budget.reserve(WritePriority.NORMAL, payload.sizeBytes());
        PendingProposal proposal = new PendingProposal(id, payload, 0, DEADLINE, Runnable::run,
                new PendingProposal.Waiter() {
                    @Override
                    public void applied(Object result) {
                        outcomes.add(id + ": applied");
                    }

                    @Override
                    public void refused(KvException refusal) {
                        outcomes.add(id + ": " + refusal.getMessage());
                    }
                });
        registry.add(proposal);
        return proposal;
    }

    private void tick(int times) {
        for (int i = 0; i < times; i++) {
            waiting.tick(1);
        }
    }

    @BeforeEach
    void anEntryOfTermTwoIsApplied() {
        waiting.applied(2);
        tick(9);
    }

    @Test
    void proposalsToAnEarlierLeaderFailUnderANewOne() {
        enter(1).handOver(2, false);
        enter(2).handOver(3, false);
        enter(3);

        waiting.applied(3);
        tick(4);
        assertEquals(List.of(), outcomes);

        tick(1);
        assertEquals(List.of("1: etcdserver: request timed out,"
                + " possibly due to previous leader failure"), outcomes);
        assertEquals(2, registry.size());
    }

    @Test
    void aSnapshotMayContainAProposalSoItIsNotRepeated() {
        PendingProposal ofClient = enter(1);
        ofClient.madeBy(ClientCall.unlimited(), WritePriority.NORMAL);
        ofClient.handOver(2, true);
        enter(2).handOver(2, true);
        enter(3);

        waiting.skipped();
        PendingProposal later = enter(4);
        later.madeBy(ClientCall.unlimited(), WritePriority.NORMAL);
        later.handOver(2, true);

        assertEquals(List.of("2: etcdserver: request timed out"), outcomes);
        assertEquals(List.of(later), waiting.applied(3));
    }

    @Test
    void aLateWriteThatHasTimedOutIsNotRepeated() {
        PendingProposal underWay = enter(1);
        underWay.madeBy(ClientCall.unlimited(), WritePriority.NORMAL);
        underWay.onWindowEntered(DEADLINE - 1);
        underWay.handOver(2, true);
        enter(2).onWindowEntered(DEADLINE - 1);

        waiting.tick(DEADLINE);

        assertEquals(2, outcomes.size());
        assertEquals(1, registry.size(), "only one is under way");
        assertEquals(List.of(), waiting.applied(3));
    }

    @Test
    void aWriteThatIsToBeUndoneIsAwaitedLongerOnceItIsUnderWay() {
        ClientCall left = ClientCall.unlimited();
        left.cancel();
        var undoable = (UndoableCall) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {UndoableCall.class},
                (proxy, method, arguments) -> method.invoke(left, arguments));
        PendingProposal underWay = enter(1);
        underWay.madeBy(undoable, WritePriority.NORMAL);
        underWay.handOver(2, true);
        enter(2).madeBy(undoable, WritePriority.NORMAL);
        long endNs = DEADLINE + TimeUnit.MINUTES.toNanos(5);

        waiting.tick(endNs - 1);
        assertEquals(List.of("2: context deadline exceeded"), outcomes);

        waiting.tick(endNs);
        assertEquals(2, outcomes.size());
    }

    @Test
    void aLostWriteOfTheMemberItselfIsNotRepeated() {
        enter(1).handOver(2, true);

        assertEquals(List.of(), waiting.applied(3));
        tick(5);
        assertEquals(1, outcomes.size(), "its maker must decide again");
    }

    @Test
    void entriesOfTheSameTermFailNoProposals() {
        enter(1).handOver(2, false);

        waiting.applied(2);
        tick(9);

        assertEquals(List.of(), outcomes);
    }

    @Test
    void proposalsWithoutALeaderHaveAnotherTimeoutError() {
        enter(1).handOver(2, false);
        enter(2);

        waiting.tick(DEADLINE);

        outcomes.sort(String::compareTo);
        assertEquals(List.of("1: etcdserver: request timed out",
                "2: context deadline exceeded"), outcomes);
    }

    @Test
    void furtherEntriesDoNotPostponeTheFailureOfALostProposal() {
        enter(1).handOver(2, false);

        for (int i = 0; i < 5; i++) {
            waiting.applied(3);
            tick(1);
        }

        assertEquals(1, outcomes.size());
    }

    /// kvd-apply may claim a proposal while kvd-raft looks at it.
    @Test
    void aProposalThatApplyHasClaimedGetsNoSecondResult() {
        claimed(1);
        waiting.skipped();

        PendingProposal overdue = claimed(2);
        overdue.madeBy(ClientCall.unlimited(), WritePriority.NORMAL);
        waiting.failIfGivenUp(overdue, DEADLINE);

        claimed(3);
        waiting.tick(DEADLINE);

        claimed(4);
        waiting.applied(3);
        tick(5);

        assertEquals(List.of(), outcomes);
    }

    private PendingProposal claimed(long id) {
        PendingProposal proposal = enter(id);
        proposal.handOver(2, false);
        proposal.claim();
        return proposal;
    }
}
