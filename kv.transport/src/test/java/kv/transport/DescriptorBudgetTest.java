package kv.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import kv.api.process.OpenFileLimit;
import kv.api.spi.memory.Refusals;
import kv.api.spi.metrics.MetricRegistry;
import kv.transport.http.AccessControl;
import kv.transport.http.HttpConfig;
import kv.transport.http.HttpProtocol;
import kv.transport.netty.ConnectionMemory;
import kv.transport.netty.ReadGate;
import kv.transport.netty.TcpTransport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Listeners in a process that may open 400 files.
class DescriptorBudgetTest {

    private final ListenerConfig config = new ListenerConfig("client",
            URI.create("http://127.0.0.1:0"), new TcpTransport(), ConnectionLimits.standard());
    private final List<Channel> connections = new ArrayList<>();
    private final Queue<Runnable> checks = new ArrayDeque<>();
    private final ConnectionMemory memory = new ConnectionMemory();
    private int otherFileCount = 50;
    private final DescriptorBudget budget = new DescriptorBudget(
            new OpenFileLimit(400), () -> otherFileCount + openConnectionCount());

    private int openConnectionCount() {
        return (int) connections.stream().filter(Channel::isOpen).count();
    }

    private EmbeddedChannel listener() {
        return new EmbeddedChannel(
                new ConnectionLimiter(config, MetricRegistry.none(), memory, budget, checks::add));
    }

    /// Opens connections until the listener stops accepting, and returns their number.
    private int fill(EmbeddedChannel listener) {
        int before = connections.size();
        while (listener.config().isAutoRead() && connections.size() < 1000) {
            connections.add(new EmbeddedChannel());
            listener.writeInbound(connections.getLast());
            listener.readInbound();
        }
        return connections.size() - before;
    }

    private void passSeconds(int seconds) {
        for (int i = seconds * checks.size(); i > 0; i--) {
            checks.remove().run();
        }
    }

    @Test
    void connectionsLeaveAQuarterFreeAndEachPortItsPart() {
        assertEquals(250, fill(listener()));
        assertEquals(20, fill(listener()));
    }

    @Test
    void acceptsAgainWhenFilesAreClosed() {
        EmbeddedChannel listener = listener();
        fill(listener);
        otherFileCount -= 10;
        passSeconds(1);
        assertEquals(10, fill(listener));
    }

    @Test
    void closesTheNewestWhenTheStoreNeedsTheReserve() {
        fill(listener());
        otherFileCount += 50;
        passSeconds(10);
        assertEquals(250, openConnectionCount());
        otherFileCount += 10;
        passSeconds(1);
        assertEquals(190, openConnectionCount());
        assertTrue(connections.get(189).isOpen());
        assertFalse(connections.get(190).isOpen());
    }

    /// After a burst of lease renewals, an etcd member keeps up to 1,024 pooled connections to each
    /// peer.
    @Test
    void aFullListenerClosesPooledConnectionsThatAreNotUsed() {
        fill(listener());
        var http = new HttpProtocol(
                HttpConfig.standard(AccessControl.none()), List.of(), MetricRegistry.none());
        String request = "GET / HTTP/1.1\r\nHost: peer\r\n\r\n";
        for (Channel pooled : connections.subList(0, 3)) {
            pooled.pipeline().addLast(new ReadGate());
            http.adopt(pooled, bytes(request));
            ((EmbeddedChannel) pooled).runPendingTasks();
        }
        passSeconds(ConnectionLimiter.SILENT_CHECKS);
        assertEquals(250, openConnectionCount());
        connections.get(1).pipeline().fireChannelRead(bytes(request));
        connections.get(2).pipeline().fireChannelRead(bytes("GET /"));
        passSeconds(1);
        assertFalse(connections.getFirst().isOpen());
        assertEquals(249, openConnectionCount());
    }

    private static ByteBuf bytes(String text) {
        return Unpooled.copiedBuffer(text, StandardCharsets.US_ASCII);
    }

    @Test
    void aFullListenerClosesSilentConnections() {
        EmbeddedChannel listener = listener();
        fill(listener);
        connections.getFirst().pipeline()
                .addLast(new DetectorFactory(config, MetricRegistry.none()).detector());
        passSeconds(ConnectionLimiter.SILENT_CHECKS);
        assertEquals(250, openConnectionCount());
        passSeconds(1);
        assertFalse(connections.getFirst().isOpen());
        assertEquals(1, fill(listener));
    }

    private void leaveMemoryFor(int plainConnections) {
        memory.resize(plainConnections * 8192L, 0);
    }

    @Test
    void listenersShareTheMemoryButEachAdmitsAFewConnections() {
        leaveMemoryFor(100);
        assertEquals(100 + 16, fill(listener()));
        assertEquals(16, fill(listener()));
    }

    @Test
    void aListenerWithFewConnectionsAcceptsAgainWhenMemoryIsFreed() {
        leaveMemoryFor(1);
        EmbeddedChannel listener = listener();
        assertEquals(17, fill(listener));
        passSeconds(2);
        leaveMemoryFor(14);
        passSeconds(1);
        assertEquals(13, fill(listener));
    }

    @Test
    void closesTheNewestWhenTheMemoryShrinksClearly() {
        leaveMemoryFor(100);
        fill(listener());
        leaveMemoryFor(95);
        assertEquals(100 + 16, openConnectionCount());
        leaveMemoryFor(80);
        assertEquals(connections.subList(80, 100),
                connections.stream().filter(connection -> !connection.isOpen()).toList());
        assertEquals(0, memory.freeConnectionBytes());
    }

    /// Whether the listener at 192.0.2.1 passes on a connection from an address.
    private boolean admits(EmbeddedChannel listener, String address) {
        var connection = new EmbeddedChannel() {
            @Override
            public SocketAddress remoteAddress() {
                return new InetSocketAddress(address, 40_000);
            }

            @Override
            public SocketAddress localAddress() {
                return new InetSocketAddress("192.0.2.1", 2379);
            }
        };
        assertTrue(listener.config().isAutoRead());
        connections.add(connection);
        listener.writeInbound(connection);
        boolean admitted = listener.readInbound() != null;
        assertEquals(admitted, connection.isOpen());
        return admitted;
    }

    @Test
    void onlyThisMachineGetsTheReserveOfAFullMemory() {
        leaveMemoryFor(1);
        EmbeddedChannel listener = listener();
        assertTrue(admits(listener, "192.0.2.2"));
        assertFalse(admits(listener, "192.0.2.2"));
        assertTrue(admits(listener, "192.0.2.1"));
        assertTrue(admits(listener, "127.0.0.1"));
        assertEquals(14, fill(listener));
        connections.getLast().close();
        assertEquals(1, fill(listener));
    }

    @Test
    void theFreeCountFollowsTheScarcerOfDescriptorsAndMemory() {
        ConnectionLimiter limiter = listener().pipeline().get(ConnectionLimiter.class);
        assertEquals(250, limiter.freeCount());
        leaveMemoryFor(100);
        assertEquals(100, limiter.freeCount());
    }

    private int leak(EmbeddedChannel listener, String address) {
        int count = 0;
        while (listener.config().isAutoRead() && admits(listener, address)) {
            count++;
        }
        return count;
    }

    @ParameterizedTest
    @CsvSource({"100, 90", "1000, 225"})
    void anAddressLeavesATenthOfTheMemoryOrOfTheDescriptors(int inMemory, int expected) {
        leaveMemoryFor(inMemory);
        EmbeddedChannel listener = listener();
        assertEquals(expected, leak(listener, "192.0.2.2"));
        assertTrue(admits(listener, "192.0.2.3"));
        assertEquals(new Refusals.Batch(1, Optional.of("address 192.0.2.2")),
                memory.connectionRefusals().drain());
    }

    @Test
    void theAddressOfThisMachineMayFillAPortAndIsNamed() {
        leaveMemoryFor(100);
        assertEquals(100 + 16, leak(listener(), "127.0.0.1"));
        passSeconds(1);
        assertEquals(Optional.of("address 127.0.0.1"),
                memory.connectionRefusals().drain().largestHolder());
    }

    @Test
    void aPortWithoutALimitOfMemoryRefusesNoAddress() {
        assertEquals(250, leak(listener(), "192.0.2.2"));
    }

    @Test
    void silentConnectionsMakeRoomForTheOtherClientsOfABalancer() {
        leaveMemoryFor(10);
        EmbeddedChannel listener = listener();
        leak(listener, "192.0.2.2");
        makeSilent(connections.getFirst());
        passSeconds(ConnectionLimiter.SILENT_CHECKS + 1);
        assertEquals(1, leak(listener, "192.0.2.2"));
    }

    private void makeSilent(Channel connection) {
        connection.pipeline()
                .addLast(new DetectorFactory(config, MetricRegistry.none()).detector());
    }

    @Test
    void aLeakClosesNoSilentConnectionOfAnotherAddress() {
        leaveMemoryFor(100);
        EmbeddedChannel listener = listener();
        assertTrue(admits(listener, "192.0.2.3"));
        makeSilent(connections.getFirst());
        leak(listener, "192.0.2.2");
        passSeconds(ConnectionLimiter.SILENT_CHECKS + 1);
        assertTrue(connections.getFirst().isOpen());
    }

    @Test
    void theSilentConnectionsOfALargeHolderMakeRoomForARefusedAddress() {
        leaveMemoryFor(100);
        EmbeddedChannel listener = listener();
        for (int i = 0; i < 80; i++) {
            assertTrue(admits(listener, "192.0.2.2"));
            makeSilent(connections.getLast());
        }
        assertEquals(10, leak(listener, "192.0.2.3"));
        passSeconds(ConnectionLimiter.SILENT_CHECKS + 1);
        assertTrue(admits(listener, "192.0.2.3"));
    }

    @ParameterizedTest
    @CsvSource({"99, 89", "90, 81"})
    void aLargerLocalHolderDoesNotShieldARemoteOne(int room, int expected) {
        leaveMemoryFor(200);
        EmbeddedChannel listener = listener();
        for (int i = 0; i < 100; i++) {
            assertTrue(admits(listener, i < 70 ? "192.0.2.1" : "192.0.2.2"));
        }
        leaveMemoryFor(room);
        assertEquals(expected, openConnectionCount());
    }

    @Test
    void theAddressWithTheMostConnectionsGivesMemoryBack() {
        leaveMemoryFor(100);
        EmbeddedChannel listener = listener();
        leak(listener, "192.0.2.2");
        assertTrue(admits(listener, "192.0.2.3"));
        leaveMemoryFor(50);
        assertEquals(45, openConnectionCount());
        assertTrue(connections.getLast().isOpen());
    }

    @ParameterizedTest
    @CsvSource({"192.0.2.2, 90, 90", "192.0.2.2, 89, 80", "192.0.2.1, 89, 90", "192.0.2.1, 50, 50",
            "192.0.3.%d, 89, 90", "192.0.3.%d, 50, 50"})
    void onlyALargeRemoteHolderFreesTheLastTenthAgain(String address, int room, int expected) {
        leaveMemoryFor(100);
        EmbeddedChannel listener = listener();
        for (int i = 0; i < 90; i++) {
            assertTrue(admits(listener, address.formatted(i)));
        }
        leaveMemoryFor(room);
        assertEquals(expected, openConnectionCount());
    }

    @Test
    void aPortIsReportedAsFullWhileItHasNoRoomForABalancer() {
        leaveMemoryFor(100);
        var metrics = new CountingMetrics();
        leak(new EmbeddedChannel(
                new ConnectionLimiter(config, metrics, memory, budget, checks::add)), "192.0.2.2");
        passSeconds(60);
        var labels = Map.of("listener", "client", "url", config.url().toString());
        assertEquals(1, metrics.gaugeValue("kvd_network_listener_full", labels));
        connections.getFirst().close();
        assertEquals(0, metrics.gaugeValue("kvd_network_listener_full", labels));
        assertEquals(60, metrics.count(
                "kvd_network_listener_full_seconds_total", Map.of("listener", "client")));
    }
}
