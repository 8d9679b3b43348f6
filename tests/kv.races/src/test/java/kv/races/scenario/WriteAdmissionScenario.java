package kv.races.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import kv.member.consensus.command.WriteAdmission;
import kv.member.consensus.command.WritePriority;
import kv.races.fray.PlantedBug;
import kv.races.fray.Scenario;

/// Two clients compete for the last room for proposals. One client gets the room, and the refused
/// client takes nothing from the reserve for the member's own proposals.
@Scenario(schedules = 500)
@PlantedBug(name = "checks and counts in two steps",
        in = "kv.member.consensus.command.WriteAdmission",
        replace = "inFlight.compareAndSet(before, before + bytes)",
        with = "inFlight.addAndGet(bytes) > 0")
@PlantedBug(name = "admits without counting after a lost race",
        in = "kv.member.consensus.command.WriteAdmission",
        replace = "inFlight.compareAndSet(before, before + bytes)",
        with = "inFlight.compareAndSet(before, before + bytes) || true")
public final class WriteAdmissionScenario implements Runnable {

    private static final long CLIENT_BYTES = 500;
    private static final long RESERVE_BYTES = 100;

    private final WriteAdmission admission = new WriteAdmission(8 * RESERVE_BYTES);

    @Override
    public void run() {
        Runnable client = () -> admission.reserve(WritePriority.NORMAL, CLIENT_BYTES);
        Threads.concurrently(client, client,
                () -> assertTrue(admission.reserve(WritePriority.MEMBER, RESERVE_BYTES).isEmpty(),
                        "the reserve is taken"));

        assertEquals(CLIENT_BYTES + RESERVE_BYTES, admission.usedBytes());
    }
}
