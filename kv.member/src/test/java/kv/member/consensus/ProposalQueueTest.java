package kv.member.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import kv.api.service.CallContext;
import kv.member.consensus.command.CommandPayload;
import kv.member.consensus.command.PendingProposal;
import kv.member.loop.Wakeup;
import org.junit.jupiter.api.Test;

/// Which proposals enter the next batch.
class ProposalQueueTest {

    private static final long MS = 1_000_000;
    private static final CommandPayload SMALL = CommandPayload.ofBytes(new byte[300]);
    private static final CommandPayload MEDIUM = CommandPayload.ofBytes(new byte[16 << 10]);
    private static final CommandPayload LARGE = CommandPayload.ofBytes(new byte[1 << 20]);

    private final List<String> left = new ArrayList<>();
    private boolean engineBehind;
    private boolean smallCalls;
    private final ProposalQueue queue =
            new ProposalQueue(Wakeup.NONE, () -> engineBehind, _ -> smallCalls,
                    PendingProposal::claim);
    private long nowNs;

    private PendingProposal put(String client, CommandPayload payload) {
        var proposal = new PendingProposal(
                0, payload, nowNs, Long.MAX_VALUE, Runnable::run, PendingProposal.Waiter.NONE);
        if (client != null) {
            proposal.madeBy((CallContext) Proxy.newProxyInstance(CallContext.class.getClassLoader(),
                    new Class<?>[] {CallContext.class}, (_, method, _) ->
                            method.getName().equals("peer") ? client : left.contains(client)));
        }
        queue.put(proposal);
        return proposal;
    }

    private List<PendingProposal> flood(CommandPayload payload, int count) {
        return Stream.generate(() -> put("a:1", payload)).limit(count).toList();
    }

    private List<PendingProposal> batch() {
        List<PendingProposal> batch = new ArrayList<>();
        queue.fill(batch, nowNs);
        return batch;
    }

    private void commitSmallOnes(int count, long latencyNs) {
        for (int i = 0; i < count; i++) {
            put("b:1", SMALL);
            batch().forEach(PendingProposal::claim);
            nowNs += latencyNs;
            batch();
        }
    }

    @Test
    void smallProposalsAndThoseOfTheMemberPassAFlood() {
        List<PendingProposal> flood = flood(LARGE, 10);
        assertEquals(flood.subList(0, 1), batch());

        assertEquals(List.of(put("b:1", SMALL), put(null, LARGE)), batch());
        flood.getFirst().claim();
        assertEquals(flood.subList(1, 2), batch());
    }

    @Test
    void theLargeProposalOfAnotherClientComesNext() {
        flood(LARGE, 10);
        batch().forEach(PendingProposal::claim);

        assertEquals(List.of(put("b:1", LARGE)), batch());
    }

    @Test
    void theWindowIsSmallWhereCommitsAreFast() {
        commitSmallOnes(800, MS / 10);
        flood(MEDIUM, 1_000);

        assertEquals(16, batch().size());
    }

    @Test
    void aFloodPausesBesideSmallCallsButAnotherClientDoesNot() {
        smallCalls = true;
        List<PendingProposal> flood = flood(LARGE, 10);
        batch().forEach(PendingProposal::claim);
        nowNs += 2 * MS;
        assertEquals(List.of(), batch());
        assertEquals(8 * MS, queue.nextCheckNs());

        PendingProposal other = put("b:1", LARGE);
        assertEquals(List.of(other), batch());
        other.claim();
        nowNs = 8 * MS;
        assertEquals(flood.subList(1, 2), batch());
    }

    @Test
    void aFloodDoesNotPauseUntilItsProposalsTimeOut() {
        smallCalls = true;
        List<PendingProposal> flood = flood(LARGE, 10);
        nowNs += 1_990 * MS;
        batch().forEach(PendingProposal::claim);
        nowNs += 10 * MS;
        assertEquals(flood.subList(1, 2), batch());
    }

    @Test
    void theWindowIsLargeWhereCommitsAreSlow() {
        commitSmallOnes(800, 50 * MS);
        flood(MEDIUM, 1_000);

        assertEquals(381, batch().size(), 1);
    }

    @Test
    void aFloodThatSlowsCommitsDoesNotEnlargeItsWindow() {
        commitSmallOnes(800, MS / 10);
        flood(MEDIUM, 1_000);
        List<PendingProposal> first = batch();
        commitSmallOnes(100, 4 * MS);
        first.forEach(PendingProposal::claim);

        assertEquals(first.size(), batch().size());
    }

    @Test
    void onlySmallProposalsStartWhileTheEngineIsBehind() {
        engineBehind = true;
        List<PendingProposal> flood = flood(LARGE, 1);
        assertEquals(List.of(put("b:1", SMALL)), batch());
        assertTrue(queue.nextCheckNs() <= nowNs + MS);

        engineBehind = false;
        assertEquals(flood, batch());
        assertEquals(Long.MAX_VALUE, queue.nextCheckNs());
    }

    @Test
    void aFloodOfSmallProposalsThatKeepsTheEngineBehindDoesNotStarveLargeOnes() {
        engineBehind = true;
        List<PendingProposal> flood = flood(LARGE, 2);
        assertEquals(List.of(), batch());
        nowNs += 600 * MS;

        assertEquals(flood.subList(0, 1), batch());
        flood.getFirst().claim();
        assertEquals(List.of(), batch());
    }

    @Test
    void proposalsThatTimeOutWhileTheEngineIsBehindDoNotPileUp() {
        engineBehind = true;
        put("b:1", LARGE);
        List<PendingProposal> flood = flood(LARGE, 3);
        batch();
        flood.forEach(PendingProposal::claim);
        nowNs += 600 * MS;
        batch();
        batch();

        assertEquals(Long.MAX_VALUE, queue.nextCheckNs(), "nothing waits");
    }

    /// It would overwrite what its client has written since.
    @Test
    void aProposalWhoseClientHasGivenUpWhileItWaitedNeverStarts() {
        List<PendingProposal> flood = flood(LARGE, 2);
        batch();
        left.add("a:1");
        flood.getFirst().claim();

        assertEquals(List.of(), batch());
    }

    @Test
    void aLostProposalFreesTheWindowBeforeItsTimeout() {
        List<PendingProposal> flood = flood(LARGE, 2);
        batch();
        nowNs += 600 * MS;

        assertEquals(flood.subList(1, 2), batch());
    }

    @Test
    void aProposalThatTimedOutWhileItWaitedNeverStarts() {
        List<PendingProposal> flood = flood(LARGE, 3);
        batch();
        flood.subList(0, 2).forEach(PendingProposal::claim);

        assertEquals(flood.subList(2, 3), batch());
    }
}
