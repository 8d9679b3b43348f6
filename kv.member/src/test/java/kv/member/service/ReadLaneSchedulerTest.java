package kv.member.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import kv.api.service.CallContext;
import kv.member.loop.Clock;
import org.junit.jupiter.api.Test;

/// How clients share the threads of a lane. The test runs the threads one after the other.
class ReadLaneSchedulerTest implements Clock {

    private final Queue<Runnable> threads = new ArrayDeque<>();
    private final ReadLaneScheduler lane =
            new ReadLaneScheduler(ReadLane.LARGE, 2, threads::add, this);
    private final List<String> served = new ArrayList<>();
    private long nowNs;

    @Override
    public long nowNs() {
        return nowNs;
    }

    @Override
    public long unixMs() {
        return 0;
    }

    @Override
    public void after(long delayMs, Runnable task) {
        throw new AssertionError("a lane never pauses");
    }

    private static CallContext callOf(String client) {
        return (CallContext) Proxy.newProxyInstance(CallContext.class.getClassLoader(),
                new Class<?>[] {CallContext.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "peer" -> client;
                    case "deadlineNs" -> Long.MAX_VALUE;
                    default -> false;
                });
    }

    private void read(String client, long tookNs, int count) {
        for (int i = 0; i < count; i++) {
            lane.execute(new ReadLane.Task(ReadLane.LARGE, callOf(client), false, () -> {
                nowNs += tookNs;
                served.add(client);
            }));
        }
    }

    private void runAll() {
        while (!threads.isEmpty()) {
            threads.remove().run();
        }
    }

    @Test
    void aFloodLeavesAThreadForAnotherClient() {
        read("a:1", 1_000, 100);
        assertEquals(2, threads.size());

        read("b:1", 1_000, 1);
        read("c:1", 1_000, 1);
        assertEquals(3, threads.size());

        runAll();
        assertEquals(102, served.size());
    }

    @Test
    void clientsGetTheSameTime() {
        read("a:1", 10_000, 200);
        read("b:1", 1_000, 200);
        runAll();

        assertEquals(10, Collections.frequency(served.subList(0, 110), "a:1"), 1);
    }

    @Test
    void aFullQueueRefusesOnlyTheClientThatFilledIt() {
        read("a:1", 1, 10_002);

        assertThrows(RejectedExecutionException.class, () -> read("a:1", 1, 1));
        read("b:1", 1, 10);
        runAll();
        assertEquals(10, Collections.frequency(served, "b:1"));
    }

    @Test
    void twoPasswordsAreHashedAtATimeAndAThousandWait() {
        var passwords = new ReadLaneScheduler(ReadLane.PASSWORD, 2, threads::add, this);
        Runnable hash = () -> passwords.execute(
                new ReadLane.Task(ReadLane.PASSWORD, callOf("a:" + nowNs++), false,
                        () -> served.add("hash")));
        for (int i = 0; i < 1_002; i++) {
            hash.run();
        }
        assertEquals(2, threads.size());
        assertThrows(RejectedExecutionException.class, hash::run);

        runAll();
        hash.run();
        runAll();
        assertEquals(1_003, served.size());
    }

    @Test
    void aBegunResponseGoesBeforeItsClientsOtherReads() {
        for (String name : List.of("a", "b", "c", "d", "piece")) {
            lane.execute(new ReadLane.Task(ReadLane.LARGE, callOf("a:1"), name.equals("piece"),
                    () -> served.add(name)));
        }
        runAll();

        assertEquals(List.of("a", "piece", "c", "d", "b"), served);
    }

    @Test
    void waitingTasksAreDroppedAtTheEnd() {
        read("a:1", 1, 10);
        lane.close();
        runAll();

        assertEquals(2, served.size());
    }
}
