package kv.plugin.proxy.tcp;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import kv.api.spi.program.ProgramLog;
import kv.net.HostPort;
import kv.transport.netty.EventLoops;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

@ParameterizedClass
@ValueSource(booleans = {false, true})
class GatewayTest {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final int TIMEOUT_MS = 10_000;

    private final BlockingQueue<String> messages = new LinkedBlockingQueue<>();
    private Gateway gateway;
    private int port;
    private int room = 100;

    @Parameter
    private boolean nio;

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
                try {
                    Socket client = server.accept();
                    Thread.startVirtualThread(() -> respond(client, name));
                } catch (IOException e) {
                    // The test has closed the server.
                }
            }
        });
        return server;
    }

    private static void respond(Socket client, String name) {
        try (client) {
            byte[] received = client.getInputStream().readAllBytes();
            client.getOutputStream().write(name.getBytes(StandardCharsets.UTF_8));
            client.getOutputStream().write(received);
        } catch (IOException e) {
            // The client misses its response.
        }
    }

    private void start(int... ports) throws IOException {
        List<Backend> backends = Arrays.stream(ports)
                .mapToObj(each -> new Backend(new HostPort("127.0.0.1", each), 0, 0)).toList();
        gateway = new Gateway(List.of(lane(), lane()), room,
                new Backends(backends, new SplittableRandom(1)), Duration.ofHours(1), log);
        port = gateway.start(new InetSocketAddress(LOOPBACK, 0));
    }

    private Lane lane() {
        return new Lane(nio ? EventLoops.openNio(1) : EventLoops.open(1), 256 << 20);
    }

    /// The small buffer makes the gateway wait for this client.
    private Socket connect() throws IOException {
        var socket = new Socket();
        socket.setReceiveBufferSize(32 * 1024);
        socket.connect(new InetSocketAddress(LOOPBACK, port), TIMEOUT_MS);
        socket.setSoTimeout(TIMEOUT_MS);
        return socket;
    }

    private byte[] exchange(byte[] request) throws IOException {
        try (Socket socket = connect()) {
            socket.getOutputStream().write(request);
            socket.shutdownOutput();
            return socket.getInputStream().readAllBytes();
        }
    }

    private static byte[] random(int seed, int length) {
        byte[] bytes = new byte[length];
        new Random(seed).nextBytes(bytes);
        return bytes;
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
    void keepsLargeStreamsOfSeveralClientsApart() throws Exception {
        try (ServerSocket server = echo("", 0);
                var clients = Executors.newVirtualThreadPerTaskExecutor()) {
            start(server.getLocalPort());
            List<Callable<byte[]>> calls = IntStream.range(0, 4).<Callable<byte[]>>mapToObj(
                    seed -> () -> exchange(random(seed, 9_000_001))).toList();
            var responses = clients.invokeAll(calls);
            for (int seed = 0; seed < calls.size(); seed++) {
                assertArrayEquals(random(seed, 9_000_001), responses.get(seed).get());
            }
        }
    }

    @Test
    void passesTheEndOfAnEndpointOnAndStillTakesRequests() throws IOException {
        try (var server = new ServerSocket(0, 0, LOOPBACK)) {
            start(server.getLocalPort());
            try (Socket client = connect(); Socket endpoint = server.accept()) {
                endpoint.setSoTimeout(TIMEOUT_MS);
                endpoint.shutdownOutput();
                assertEquals(-1, client.getInputStream().read());
                client.getOutputStream().write(7);
                client.shutdownOutput();
                assertArrayEquals(new byte[] {7}, endpoint.getInputStream().readAllBytes());
            }
        }
    }

    @Test
    void closesTheEndpointOfAClientThatIsReset() throws IOException {
        try (var server = new ServerSocket(0, 0, LOOPBACK)) {
            start(server.getLocalPort());
            Socket client = connect();
            try (Socket endpoint = server.accept()) {
                endpoint.setSoTimeout(TIMEOUT_MS);
                client.setSoLinger(true, 0);
                client.close();
                assertEquals(-1, endpoint.getInputStream().read());
            }
        }
    }

    @Test
    void letsClientsWaitWhileItIsFull() throws Exception {
        room = 1;
        try (ServerSocket server = echo("", 0)) {
            start(server.getLocalPort());
            try (Socket first = connect(); Socket second = connect()) {
                awaitMessage("the gateway is full, so new connections wait");
                second.shutdownOutput();
                second.setSoTimeout(100);
                assertThrows(SocketTimeoutException.class, second.getInputStream()::read);
                first.shutdownOutput();
                second.setSoTimeout(TIMEOUT_MS);
                assertEquals(-1, second.getInputStream().read());
            }
            assertEquals("3", exchange("3"));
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
