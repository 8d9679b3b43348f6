package kv.member.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import kv.api.KvException;
import kv.api.service.CallContext;
import kv.member.consensus.command.CommandPayload;
import kv.member.consensus.command.PendingProposal;
import kv.member.consensus.command.WindowSize;
import kv.member.consensus.command.WritePriority;
import kv.member.loop.Wakeup;
import kv.raft.model.ConfChange;
import org.junit.jupiter.api.Test;

/// Which proposals enter the next batch.
class ProposalQueueTest {

    private static final long MS = 1_000_000;
    private static final CommandPayload SMALL = CommandPayload.ofBytes(new byte[300]);
    private static final CommandPayload MEDIUM = CommandPayload.ofBytes(new byte[16 << 10]);
    private static final CommandPayload LARGE = CommandPayload.ofBytes(new byte[1 << 20]);

    private boolean engineBehind;
    private final WindowSize windowSize = new WindowSize(Long.MAX_VALUE);
    private final LargeProposalWindow large = new LargeProposalWindow(() -> engineBehind,
            new NoShedding(), windowSize);
    private final ProposalQueue queue = new ProposalQueue(Wakeup.NONE, large);
    private long nowNs;

    private record Visiting(long visitedKeyCount) implements PendingProposal.Waiter {

        @Override
        public void applied(Object result) {
            throw new AssertionError("the queue completes nothing");
        }

        @Override
        public void refused(KvException refusal) {
            throw refusal;
        }
    }

    private PendingProposal put(String client, CommandPayload payload) {
        return put(client, payload, PendingProposal.Waiter.NONE);
    }

    private List<PendingProposal> floodVisiting(long keyCount, int count) {
        return Stream.generate(() -> put("a:1", SMALL, new Visiting(keyCount)))
                .limit(count).toList();
    }

    private PendingProposal put(
            String client, CommandPayload payload, PendingProposal.Waiter waiter) {
        var proposal =
                new PendingProposal(0, payload, nowNs, Long.MAX_VALUE, Runnable::run, waiter);
        if (client != null) {
            proposal.madeBy((CallContext) Proxy.newProxyInstance(CallContext.class.getClassLoader(),
                    new Class<?>[] {CallContext.class}, (proxy, method, given) ->
                            method.getName().equals("peer") ? client : (Object) Long.MAX_VALUE),
                    WritePriority.NORMAL);
        }
        queue.put(proposal);
        return proposal;
    }

    private List<PendingProposal> flood(CommandPayload payload, int count) {
        return Stream.generate(() -> put("a:1", payload)).limit(count).toList();
    }

    private List<PendingProposal> batch() {
        queue.collectArrived(nowNs);
        return queue.takeCommands(nowNs);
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
    void theNextWindowStartsAsSoonAsOneIsApplied() {
        List<PendingProposal> flood = flood(MEDIUM, 1_000);
        assertEquals(flood.subList(0, 64), batch());
        assertEquals(List.of(put("b:1", SMALL)), batch());

        flood.subList(0, 64).forEach(PendingProposal::claim);
        assertEquals(flood.subList(64, 128), batch());
    }

    @Test
    void onlySmallProposalsStartWhileTheEngineIsBehind() {
        engineBehind = true;
        List<PendingProposal> flood = flood(LARGE, 1);
        assertEquals(List.of(put("b:1", SMALL)), batch());
        assertTrue(large.nextCheckNs() <= nowNs + MS);

        engineBehind = false;
        assertEquals(flood, batch());
        assertEquals(Long.MAX_VALUE, large.nextCheckNs());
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
        queue.shedLoad(nowNs);
        nowNs += 600 * MS;
        assertEquals(1, batch().size());
        batch();

        assertEquals(Long.MAX_VALUE, large.nextCheckNs(), "nothing waits");
    }

    @Test
    void aBatchThatIsPutBackKeepsItsPlace() {
        List<PendingProposal> first = flood(SMALL, 2);
        queue.putBack(batch());
        PendingProposal later = put("a:1", SMALL);

        assertEquals(List.of(first.getFirst(), first.getLast(), later), batch());
    }

    @Test
    void aProposalKeepsItsRoomUntilItIsKnownToBeLost() {
        List<PendingProposal> flood = flood(LARGE, 3);
        batch();
        nowNs += 5_000 * MS;
        assertEquals(List.of(), batch());

        large.releaseLost();
        assertEquals(flood.subList(1, 2), batch());

        flood.getFirst().claim();
        assertEquals(List.of(), batch(), "its room is freed only once");
    }

    @Test
    void aProposalThatTimedOutWhileItWaitedNeverStarts() {
        List<PendingProposal> flood = flood(LARGE, 3);
        batch();
        flood.subList(0, 2).forEach(PendingProposal::claim);
        queue.shedLoad(nowNs);

        assertEquals(flood.subList(2, 3), batch());
    }

    /// The Raft core takes one membership change at a time, and none as a command.
    @Test
    void changesOfMembersOfAnySizeLeaveTheQueueAlone() {
        CommandPayload change = CommandPayload.ofChange(
                new byte[16 << 10], ConfChange.single(ConfChange.Kind.REMOVE, 2));
        List<PendingProposal> changes = flood(change, 2);

        assertEquals(List.of(), batch());
        assertTrue(queue.awaitsApply());
        assertEquals(changes.subList(0, 1), queue.takeConfChange());
        assertEquals(changes.subList(1, 2), queue.takeConfChange());
    }

    @Test
    void aBatchEndsAtEightMebibytes() {
        Stream.generate(() -> put(null, LARGE)).limit(9).toList();

        assertEquals(8, batch().size());
    }

    @Test
    void aFullWindowHoldsBackTheNextProposalWhateverTheClockShows() {
        nowNs = 1_000_000 * MS;
        flood(LARGE, 2);
        batch();

        assertEquals(List.of(), batch());
        assertTrue(queue.awaitsApply());
    }

    @Test
    void clientsShareTheWindowsByBytes() {
        flood(LARGE, 3);
        Stream.generate(() -> put("b:1", MEDIUM)).limit(40).toList();
        batch().forEach(PendingProposal::claim);

        assertEquals(40, batch().stream().filter(one -> one.payload() == MEDIUM).count());
    }

    @Test
    void aSmallRequestThatVisitsManyKeysIsLarge() {
        List<PendingProposal> flood = floodVisiting(4_096, 40);
        assertEquals(flood.subList(0, 16), batch());
        assertEquals(floodVisiting(256, 1), batch());

        flood.subList(0, 16).forEach(PendingProposal::claim);
        assertEquals(flood.subList(16, 32), batch());
    }

    @Test
    void aRequestTakesAtMostAQuarterOfTheWindowForItsKeys() {
        assertEquals(floodVisiting(1_000_000, 10).subList(0, 4), batch());
    }

    @Test
    void aDroppedProposalTakesNoRoomInTheWindow() {
        List<PendingProposal> flood = flood(LARGE, 2);
        flood.getFirst().claim();

        assertEquals(flood.subList(1, 2), batch());
    }

    @Test
    void behindADelayTheWindowGrowsUntilProposalsQueue() {
        windowSize.setDelay(340 * MS);
        nowNs = 5_000 * MS;
        flood(LARGE, 20);
        List<Integer> started = new ArrayList<>();
        for (long tookMs : List.of(400, 400, 1_400, 0)) {
            List<PendingProposal> batch = batch();
            started.add(batch.size());
            nowNs += tookMs * MS;
            assertEquals(List.of(), batch(), "none is taken for lost");
            batch.forEach(PendingProposal::claim);
        }
        assertEquals(List.of(1, 2, 4, 1), started);
    }

    private static final class NoShedding implements LargeProposalWindow.LoadShedding {

        @Override
        public boolean isInFlight(PendingProposal proposal) {
            return !proposal.answered();
        }

        @Override
        public boolean drops(PendingProposal proposal, long resultNs, long drainNs,
                PendingProposal newest, long nowNs) {
            return proposal.answered();
        }
    }
}
