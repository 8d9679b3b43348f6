package kv.member.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The order in which clients are served.
class FairQueueTest {

    private final FairQueue<Item> queue = new FairQueue<>();

    private record Item(String client, long cost) {
    }

    private void add(String client, long cost, int count) {
        for (int i = 0; i < count; i++) {
            queue.add(client, new Item(client, cost));
        }
    }

    private List<String> serve(int count) {
        return Stream.generate(() -> {
            Item item = queue.poll();
            queue.charge(item.client(), item.cost());
            return item.client();
        }).limit(count).toList();
    }

    @Test
    void aNewClientPassesAFlood() {
        add("a:1", 1_000, 100);
        serve(10);
        add("b:1", 1_000, 1);

        assertEquals(List.of("b:1", "a:1"), serve(2));
    }

    @Test
    void clientsGetTheSameCostAndNotTheSameNumber() {
        add("a:1", 10_000, 100);
        add("b:1", 1_000, 100);

        assertEquals(5, Collections.frequency(serve(55), "a:1"));
    }

    @Test
    void aHostGainsNothingByMoreConnections() {
        for (int port = 0; port < 10; port++) {
            add("a:" + port, 1_000, 100);
        }
        add("b:1", 1_000, 100);

        assertEquals(50, Collections.frequency(serve(100), "b:1"), 2);
    }

    @Test
    void anIdleClientSavesNoShare() {
        add("b:1", 1_000, 1);
        add("a:1", 1_000, 100);
        serve(50);
        add("b:1", 1_000, 100);

        assertEquals(10, Collections.frequency(serve(20), "b:1"), 1);
    }

    @Test
    void aClientWithOneExpensiveItemAtATimeWaitsForTheOthers() {
        add("a:1", 10_000, 1);
        add("b:1", 1_000, 100);
        serve(1);
        add("a:1", 10_000, 1);

        assertEquals(10, serve(20).indexOf("a:1"));
    }

    @Test
    void itemsSurviveWhenIdleClientsAreForgotten() {
        add("a:1", 1_000_000_000, 2);
        serve(1);
        for (int host = 0; host < 5_000; host++) {
            add(host + ":1", 1, 1);
            serve(1);
        }

        assertEquals(1, queue.size("a:1"));
        assertEquals(List.of("a:1"), serve(1));
        assertNull(queue.poll());
    }
}
