package kv.plugin.proxy.tcp;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import kv.api.spi.program.ProgramLog;
import kv.net.HostPort;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class GatewayTest {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final int TIMEOUT_MS = 10_000;

    private final BlockingQueue<String> messages = new LinkedBlockingQueue<>();
    private ServerSocket listener;
    private Gateway gateway;

    /// Records the messages of the log without their fields.
    private final ProgramLog log = new ProgramLog() {
        @Override
        public void info(String message, Object... fields) {
            messages.add(message);
        }

        @Override
        public void warn(String message, Object... fields) {
            messages.add(message);
        }

        @Override
        public void error(String message, Object... fields) {
            messages.add(message);
        }
    };

    /// Starts a server. At the end of each connection it responds with its own name and everything
    /// that it has received.
    private static ServerSocket echo(String name, int port) throws IOException {
        var server = new ServerSocket(port, 0, LOOPBACK);
        Thread.startVirtualThread(() -> {
            while (!server.isClosed()) {
                try (Socket client = server.accept()) {
                    byte[] received = client.getInputStream().readAllBytes();
                    client.getOutputStream().write(name.getBytes(StandardCharsets.UTF_8));
                    client.getOutputStream().write(received);
                } catch (IOException e) {
                    // The test has closed the server.
                }
            }
        });
        return server;
    }

    private void start(int... ports) {
        List<Backend> backends = Arrays.stream(ports)
                .mapToObj(port -> new Backend(new HostPort("127.0.0.1", port), 0, 0)).toList();
        gateway = new Gateway(listener, new Backends(backends, new SplittableRandom(1)),
                Duration.ofHours(1), log);
        gateway.start();
    }

    private byte[] exchange(byte[] request) throws IOException {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(LOOPBACK, listener.getLocalPort()), TIMEOUT_MS);
            socket.setSoTimeout(TIMEOUT_MS);
            socket.getOutputStream().write(request);
            socket.shutdownOutput();
            return socket.getInputStream().readAllBytes();
        }
    }

    private String exchange(String request) throws IOException {
        return new String(exchange(request.getBytes(StandardCharsets.UTF_8)),
                StandardCharsets.UTF_8);
    }

    private void awaitMessage(String wanted) throws InterruptedException {
        String message = messages.poll(TIMEOUT_MS, TimeUnit.MILLISECONDS);
        while (message != null && !message.equals(wanted)) {
            message = messages.poll(TIMEOUT_MS, TimeUnit.MILLISECONDS);
        }
        assertEquals(wanted, message);
    }

    @BeforeEach
    void bind() throws IOException {
        listener = new ServerSocket(0, 0, LOOPBACK);
    }

    @AfterEach
    void stop() throws IOException {
        gateway.close();
    }

    @Test
    void sharesConnectionsAmongEndpoints() throws IOException {
        try (ServerSocket a = echo("a:", 0); ServerSocket b = echo("b:", 0)) {
            start(a.getLocalPort(), b.getLocalPort());
            assertEquals("a:1", exchange("1"));
            assertEquals("b:2", exchange("2"));
            assertEquals("a:3", exchange("3"));
        }
    }

    @Test
    void copiesLargeStreamsWithoutChange() throws IOException {
        byte[] sent = new byte[3_000_001];
        new Random(1).nextBytes(sent);
        try (ServerSocket server = echo("", 0)) {
            start(server.getLocalPort());
            assertArrayEquals(sent, exchange(sent));
        }
    }

    @Test
    void goesOnWithoutADeadEndpointUntilItIsBack() throws Exception {
        try (Socket reserved = BackendsTest.reservePort(); ServerSocket live = echo("live:", 0)) {
            int dead = reserved.getLocalPort();
            start(dead, live.getLocalPort());
            assertEquals("live:1", exchange("1"));
            awaitMessage("deactivated endpoint");
            assertEquals("live:2", exchange("2"));
            gateway.retryInactive();
            awaitMessage("failed to activate endpoint (stay inactive for another interval)");
            try (ServerSocket back = echo("back:", dead)) {
                assertEquals(dead, back.getLocalPort());
                gateway.retryInactive();
                awaitMessage("activated");
                assertEquals(Set.of("back:", "live:"), Set.of(exchange(""), exchange("")));
            }
        }
    }

    @Test
    void closesAClientThatNobodyCanServe() throws IOException {
        try (Socket reserved = BackendsTest.reservePort()) {
            start(reserved.getLocalPort());
            assertEquals("", exchange(""));
        }
    }
}
