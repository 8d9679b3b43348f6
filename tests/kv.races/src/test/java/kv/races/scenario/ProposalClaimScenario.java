package kv.races.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicInteger;
import kv.member.consensus.command.CommandPayload;
import kv.member.consensus.command.PendingProposal;
import kv.member.consensus.command.ProposalRegistry;
import kv.member.consensus.command.WriteAdmission;
import kv.member.consensus.command.WritePriority;
import kv.races.fray.PlantedBug;
import kv.races.fray.Scenario;

/// Apply, the timeout and the stop take the same proposal from the registry. Exactly one of them
/// gets the proposal, and its memory is released once.
@Scenario(schedules = 500)
@PlantedBug(name = "finds and removes a proposal in two steps",
        in = "kv.member.consensus.command.ProposalRegistry",
        replace = "waiting.remove(id);", with = "waiting.get(id); waiting.remove(id);")
public final class ProposalClaimScenario implements Runnable {

    private static final long ID = 7;
    private static final long DEADLINE_NS = 1;

    private final ProposalRegistry registry = new ProposalRegistry(new WriteAdmission(1 << 20));
    private final AtomicInteger takenCount = new AtomicInteger();

    @Override
    public void run() {
        CommandPayload payload = CommandPayload.ofBytes(new byte[10]);
        assertTrue(registry.admission().reserve(WritePriority.NORMAL, 10).isEmpty());
        registry.add(new PendingProposal(
                ID, payload, 0, DEADLINE_NS, Runnable::run, PendingProposal.Waiter.NONE));

        Runnable take = () -> takenCount.addAndGet(registry.take(ID) == null ? 0 : 1);
        Threads.concurrently(take, take, take);

        assertEquals(1, takenCount.get());
        assertEquals(0, registry.admission().usedBytes(), "bytes of proposals");
    }
}
