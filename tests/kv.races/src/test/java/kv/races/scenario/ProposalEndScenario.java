package kv.races.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;

import kv.races.fray.PlantedBug;
import kv.races.fray.Scenario;

/// Apply, the timeout and the member's stop compete to end the requests of clients. Each request
/// gets exactly one answer, and releases its memory once.
@Scenario(schedules = 400)
@PlantedBug(name = "leaves a request in a closed mailbox", in = "kv.member.loop.Mailbox",
        replace = "if (refusal != null) {", with = "if (false) {")
public final class ProposalEndScenario implements Runnable {

    private final RunningLeader leader = new RunningLeader();

    @Override
    public void run() {
        Threads.concurrently(this::writeAndRead, this::writeAndRead, this::timeOutAndStop);

        assertEquals(0, leader.running.registry.admission().usedBytes(), "bytes of proposals");
    }

    private void writeAndRead() {
        leader.put();
        leader.read();
    }

    private void timeOutAndStop() {
        leader.put(); // otherwise most schedules would end before the election
        leader.passTimeout();
        leader.close();
    }
}
