package kv.member.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import kv.api.service.ClientCall;
import kv.member.loop.Clock;
import org.junit.jupiter.api.Test;

/// The order of one client's reads in a lane with one thread, which the test runs.
class ReadOrderTest {

    private static final long NO_DEADLINE = Long.MAX_VALUE;

    private final Queue<Runnable> threads = new ArrayDeque<>();
    private final ReadLaneScheduler lane =
            new ReadLaneScheduler(ReadLane.LARGE, 1, threads::add, Clock.SYSTEM);
    private final ReadPool pool = new ReadPool(task -> lane.execute((ReadLane.Task) task));
    private final List<String> served = new ArrayList<>();
    private final List<String> dropped = new ArrayList<>();
    private long nextDeadlineNs;

    private ClientCall read(String name) {
        return read(name, nextDeadlineNs++, false, () -> { });
    }

    private ClientCall read(String name, long deadlineNs, boolean begun, Runnable meanwhile) {
        ClientCall call = ClientCall.until(deadlineNs);
        pool.run(call, ReadLane.LARGE, begun, () -> {
            served.add(name);
            meanwhile.run();
        }, refusal -> dropped.add(name));
        return call;
    }

    private void assertServed(String names) {
        while (!threads.isEmpty()) {
            threads.remove().run();
        }
        assertEquals(names, String.join("", served));
        served.clear();
    }

    @Test
    void aBurstIsServedInItsOrder() {
        "abcde".chars().forEach(name -> read(Character.toString(name)));

        assertServed("abcde");
    }

    @Test
    void afterAGivenUpReadTheNewestComeFirstUntilNoneWaits() {
        read("a");
        read("b").cancel();
        read("c").cancel();
        List.of("d", "e", "f").forEach(this::read);
        assertServed("afed");
        assertEquals(List.of("b", "c"), dropped);

        List.of("g", "h", "i").forEach(this::read);
        assertServed("ghi");
    }

    /// At the edge of its deadline, each read is given up just after its start.
    @Test
    void aReadThatIsGivenUpWhileItRunsChangesTheOrderToo() {
        List<ClientCall> running = new ArrayList<>();
        running.add(read("a", -1, false, () -> running.getFirst().cancel()));
        List.of("b", "c", "d").forEach(this::read);

        assertServed("adcb");
    }

    @Test
    void givenUpReadsLeaveTheQueueBeforeNewerOnesAreServed() {
        read("a").cancel();
        ClientCall waiting = read("b");
        read("c", nextDeadlineNs++, false, () -> assertTrue(dropped.contains("b")));
        read("d", nextDeadlineNs++, false, waiting::cancel);

        assertServed("dc");
    }

    @Test
    void readsThatCanWaitLongerGetEverySecondTurn() {
        read("a").cancel();
        read("X", NO_DEADLINE, false, () -> { });
        read("Y", 1_000, false, () -> { });
        List.of("b", "c", "d").forEach(this::read);

        assertServed("XdYcb");
    }

    @Test
    void aBegunResponseGoesFirstInEitherOrder() {
        read("a");
        read("b");
        read("P", NO_DEADLINE, true, () -> { });
        assertServed("aPb");

        read("a").cancel();
        List.of("b", "c").forEach(this::read);
        read("P", -1, true, () -> { });
        assertServed("Pcb");
    }
}
