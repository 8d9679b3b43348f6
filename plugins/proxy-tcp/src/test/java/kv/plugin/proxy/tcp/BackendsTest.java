package kv.plugin.proxy.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kv.net.HostPort;
import kv.transport.netty.EventLoops;
import kv.transport.peer.client.Dialer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;

class BackendsTest {

    private static final int CONNECTIONS = 10_000;

    private static Backend backend(int port, int priority, int weight) {
        return new Backend(new HostPort("127.0.0.1", port), priority, weight);
    }

    private static Map<Integer, Long> spread(Backend... backends) {
        var all = new Backends(List.of(backends), new SplittableRandom(1));
        return IntStream.range(0, CONNECTIONS)
                .mapToObj(i -> nextPort(all))
                .collect(Collectors.groupingBy(port -> port, Collectors.counting()));
    }

    /// Holds a port on which no process listens, so that the system gives it to no other process.
    static Socket reservePort() throws IOException {
        var holder = new Socket();
        holder.setReuseAddress(true);
        holder.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        if (!OS.LINUX.isCurrentOs()) {
            holder.close(); // only Linux lets a server bind a port that is held
        }
        return holder;
    }

    private static int nextPort(Backends all) {
        return HostPort.parse(all.next().orElseThrow().address()).orElseThrow().port();
    }

    @Test
    void takesEndpointsInTurn() {
        var all = new Backends(List.of(backend(1, 0, 0), backend(2, 0, 0), backend(3, 0, 0)),
                new SplittableRandom(1));
        assertEquals(List.of(1, 2, 3, 1, 2), IntStream.range(0, 5)
                .mapToObj(i -> nextPort(all)).toList());
    }

    @Test
    void usesOnlyTheBestPriority() {
        assertEquals(Map.of(2, (long) CONNECTIONS), spread(backend(1, 10, 0), backend(2, 5, 0)));
    }

    @Test
    void sharesConnectionsByWeight() {
        Map<Integer, Long> spread = spread(backend(1, 0, 1), backend(2, 0, 3), backend(3, 0, 0));
        assertEquals(3.0, spread.get(2) / (double) spread.get(1), 0.3);
        assertTrue(spread.get(3) < CONNECTIONS / 50, spread.toString());
    }

    @Test
    void leavesOutAnEndpointThatCannotBeConnected() throws IOException {
        try (Socket reserved = reservePort(); EventLoops loops = EventLoops.open(1)) {
            Backend dead = backend(reserved.getLocalPort(), 0, 0);
            var all = new Backends(List.of(dead, backend(2, 0, 0)), new SplittableRandom(1));
            assertThrows(CompletionException.class, dead.connect(new Dialer(loops, 10_000))::join);
            assertFalse(dead.active());
            assertEquals(2, nextPort(all));
            assertEquals(2, nextPort(all));
        }
    }
}
