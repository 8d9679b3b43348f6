package kv.races.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.OptionalLong;
import kv.races.fray.PlantedBug;
import kv.races.fray.Scenario;

/// Two clients write and read through the loops of a leader. No request needs a tick to go on, and
/// a client sees its own write.
@Scenario(schedules = 400)
@PlantedBug(name = "responds before it publishes", in = "kv.member.consensus.apply.ApplyLoop",
        replace = "store.publish();",
        with = "responses.release(false); responses.outbox().flush(); store.publish();")
@PlantedBug(name = "wakes before it queues", in = "kv.member.loop.Mailbox",
        replace = "queue.add(item); owner.wake();", with = "owner.wake(); queue.add(item);")
public final class ProposalsScenario implements Runnable {

    private final RunningLeader leader = new RunningLeader();

    @Override
    public void run() {
        Threads.concurrently(this::writeAndRead, this::writeAndRead);

        assertEquals(OptionalLong.of(3), leader.read(), "each put is applied once");
        leader.close();
    }

    private void writeAndRead() {
        long written = leader.put().orElseThrow();
        assertTrue(leader.running.store.view().revision() >= written, "the put is not visible");
        assertTrue(leader.read().orElseThrow() >= written, "the read is stale");
    }
}
