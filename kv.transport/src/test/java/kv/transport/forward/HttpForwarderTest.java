package kv.transport.forward;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import kv.api.spi.http.HttpExchange;
import kv.net.IpAddresses;
import kv.tck.http.TestExchange;
import kv.transport.http.ForwardableExchange;
import kv.transport.netty.EventLoops;
import kv.transport.peer.client.Dialer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HttpForwarderTest {

    private static final String COMPLETE_RESPONSE =
            "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nhi";
    private static final String FIRST_CHUNK_RESPONSE =
            "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\na\r\n";

    private final EventLoops loops = EventLoops.open(1);
    private final HttpForwarder forwarder = new HttpForwarder(new Dialer(loops, 5_000));
    /// What the client receives.
    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();
    private ServerSocket server;
    private Runnable disconnectClient;
    private boolean clientHasLeft;

    @BeforeEach
    void start() throws IOException {
        server = new ServerSocket(0, 0, IpAddresses.literal("127.0.0.1"));
        server.setSoTimeout(10_000);
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
        loops.close();
    }

    private CompletableFuture<Integer> forward(String method) {
        return forwarder.forward(new Client(method),
                URI.create("http://127.0.0.1:" + server.getLocalPort()), Map.of("X-Via", "kvd"));
    }

    /// Reads a request, returns its lines, and responds.
    private static List<String> respond(Socket connection, String response) throws IOException {
        connection.setSoTimeout(10_000);
        List<String> request = new BufferedReader(
                new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8))
                .lines().takeWhile(line -> !line.isEmpty()).toList();
        connection.getOutputStream().write(response.getBytes(StandardCharsets.UTF_8));
        return request;
    }

    private String next() throws InterruptedException {
        return received.poll(10, TimeUnit.SECONDS);
    }

    @Test
    void reusesAConnectionAndRepeatsAReadIfItCloses() throws Exception {
        forward("GET");
        try (Socket first = server.accept()) {
            assertEquals(List.of("GET /v2/keys?a HTTP/1.1", "Accept: a", "X-Via: kvd",
                    "host: 127.0.0.1:" + server.getLocalPort()), respond(first, COMPLETE_RESPONSE));
            assertEquals("200 hi", next());
            forward("GET");
            assertFalse(respond(first, "").isEmpty());
        }
        try (Socket second = server.accept()) {
            respond(second, COMPLETE_RESPONSE);
            assertEquals("200 hi", next());
        }
    }

    @Test
    void repeatsNoWrite() throws Exception {
        forward("GET");
        CompletableFuture<Integer> write;
        try (Socket connection = server.accept()) {
            respond(connection, COMPLETE_RESPONSE);
            next();
            write = forward("PUT");
            respond(connection, "");
        }
        assertThrows(ExecutionException.class, () -> write.get(10, TimeUnit.SECONDS));
        assertEquals(List.of(), List.copyOf(received));
    }

    @Test
    void passesOnPiecesAndTheirInterruption() throws Exception {
        CompletableFuture<Integer> status = forward("GET");
        try (Socket connection = server.accept()) {
            respond(connection, FIRST_CHUNK_RESPONSE);
            assertEquals("a", next());
        }
        assertEquals("aborted", next());
        assertEquals(200, status.join());
    }

    @Test
    void endsAWatchWhoseClientHasLeft() throws Exception {
        forward("GET");
        try (Socket connection = server.accept()) {
            respond(connection, FIRST_CHUNK_RESPONSE);
            next();
            disconnectClient.run();
            assertEquals(-1, connection.getInputStream().read());
        }
    }

    @Test
    void closesTheConnectionWhenTheCallerStopsWaiting() throws Exception {
        CompletableFuture<Integer> status = forward("GET");
        try (Socket connection = server.accept()) {
            respond(connection, "");
            status.completeExceptionally(new IOException("too late"));
            assertEquals(-1, connection.getInputStream().read());
        }
    }

    private final class Client extends TestExchange
            implements ForwardableExchange, HttpExchange.HttpBody {

        Client(String method) {
            super(method, "/v2/keys", "");
        }

        @Override
        public String target() {
            return "/v2/keys?a";
        }

        @Override
        public Map<String, List<String>> headers() {
            return Map.of("Accept", List.of("a"), "Upgrade", List.of("h2c"));
        }

        @Override
        public HttpBody stream(int status, Map<String, String> headers, long lengthBytes) {
            var body = new ByteArrayOutputStream();
            return new HttpBody() {
                @Override
                public void write(byte[] piece) {
                    body.writeBytes(piece);
                }

                @Override
                public void end() {
                    received.add(lengthBytes == body.size()
                            ? status + " " + body.toString(StandardCharsets.UTF_8)
                            : status + " of length " + lengthBytes);
                }
            };
        }

        @Override
        public HttpBody stream(int status, Map<String, String> headers) {
            return this;
        }

        @Override
        public void write(byte[] piece) {
            received.add(new String(piece, StandardCharsets.UTF_8));
        }

        @Override
        public void end() {
            received.add("ended");
        }

        @Override
        public void abort() {
            received.add("aborted");
        }

        @Override
        public void onClose(Runnable action) {
            disconnectClient = action;
            if (clientHasLeft) {
                action.run();
            }
        }
    }

    @Test
    void aWriteWithoutAConnectionMayGoToAnotherServer() throws IOException {
        server.close();
        Throwable failure = assertThrows(ExecutionException.class,
                () -> forward("PUT").get(10, TimeUnit.SECONDS)).getCause();
        assertTrue(HttpForwarder.mayRepeat(new Client("PUT"), failure));
    }

    @Test
    void spendsNoConnectionOnAClientThatHasLeft() throws Exception {
        forward("GET");
        try (Socket connection = server.accept()) {
            respond(connection, COMPLETE_RESPONSE);
            next();
            clientHasLeft = true;
            assertTrue(forward("GET").isCancelled());
            clientHasLeft = false;
            forward("PUT");
            assertEquals("PUT /v2/keys?a HTTP/1.1", respond(connection, "").getFirst());
        }
    }
}
