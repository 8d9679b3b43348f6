package kv.races.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import kv.member.consensus.command.ProposalBudget;
import kv.races.fray.PlantedBug;
import kv.races.fray.Scenario;

/// Two clients compete for the last room for proposals. One client gets the room, and the refused
/// client takes nothing from the reserve for the member's own proposals.
@Scenario(schedules = 500)
@PlantedBug(name = "checks and counts in two steps",
        in = "kv.member.consensus.command.ProposalBudget",
        replace = "inFlight.compareAndSet(before, before + bytes)",
        with = "inFlight.addAndGet(bytes) > 0")
@PlantedBug(name = "admits without counting after a lost race",
        in = "kv.member.consensus.command.ProposalBudget",
        replace = "inFlight.compareAndSet(before, before + bytes)",
        with = "inFlight.compareAndSet(before, before + bytes) || true")
public final class ProposalBudgetScenario implements Runnable {

    private static final long CLIENT_BYTES = 500;
    private static final long RESERVE_BYTES = 100;

    private final ProposalBudget budget = new ProposalBudget(8 * RESERVE_BYTES);

    @Override
    public void run() {
        Threads.concurrently(() -> budget.admit(CLIENT_BYTES), () -> budget.admit(CLIENT_BYTES),
                () -> assertTrue(budget.admitInternal(RESERVE_BYTES), "the reserve is taken"));

        assertEquals(CLIENT_BYTES + RESERVE_BYTES, budget.usedBytes());
    }
}
