package kv.transport.peer.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.EventLoop;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import kv.testing.Polling;
import kv.transport.TestPort;
import kv.transport.netty.EventLoops;
import kv.transport.tls.TlsContext;
import kv.transport.tls.TlsSettings;
import kv.transport.tls.file.TestAuthority;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// In most tests the test's thread plays the peer, on a plain socket.
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PeerClientTest {

    private static final int TIMEOUT_MS = 20_000;

    /// The tasks that review connections.
    private final List<Runnable> reviews = new CopyOnWriteArrayList<>();
    private final EventLoop home = TestPort.LOOPS.group().next();
    private PeerClient client = client(new Dialer(TestPort.LOOPS, TIMEOUT_MS));
    private ServerSocket server;
    private URI url;

    private PeerClient client(Dialer dialer) {
        return new PeerClient(
                new ConnectionPool.Setup(dialer, home, 2, reviews::add));
    }

    @BeforeEach
    void listen() throws IOException {
        server = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"));
        url = URI.create("http://127.0.0.1:" + server.getLocalPort());
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        server.close();
    }

    private CompletableFuture<PeerAnswer> get(String path) {
        return client.ask(PeerRequest.get(url, path, TIMEOUT_MS));
    }

    private PeerRequest post() {
        return new PeerRequest("POST", url, "/post", Map.of(), new byte[0], TIMEOUT_MS);
    }

    /// Reads a request without a body, and returns its path.
    private static String readRequestPath(Socket peer) throws IOException {
        InputStream in = peer.getInputStream();
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            head.append((char) (in.readNBytes(1)[0]));
        }
        return head.toString().split(" ")[1];
    }

    private static void respond(Socket peer, String text) throws IOException {
        peer.getOutputStream().write(("HTTP/1.1 200 OK\r\nContent-Length: " + text.length()
                + "\r\n\r\n" + text).getBytes(StandardCharsets.US_ASCII));
    }

    /// Responds to a request with its path.
    private static void echo(Socket peer) throws IOException {
        respond(peer, readRequestPath(peer));
    }

    /// Returns the peer's side of a new connection that has served one request.
    private Socket acceptUsedConnection() throws IOException {
        var first = get("/first");
        Socket peer = server.accept();
        echo(peer);
        assertEquals("/first", first.join().text());
        return peer;
    }

    private static void assertClosed(Socket peer) throws IOException {
        assertEquals(-1, peer.getInputStream().read());
    }

    private static void assertFails(Class<?> type, CompletableFuture<PeerAnswer> answer) {
        assertInstanceOf(type, assertThrows(CompletionException.class, answer::join).getCause());
    }

    @Test
    void consecutiveRequestsShareAConnection() throws IOException {
        client = new PeerClient(new Dialer(TestPort.LOOPS, TIMEOUT_MS));
        assertEquals(1, connectionsFor(5, 1));
    }

    @Test
    void requestsBeyondTheLimitWaitForAConnection() throws IOException {
        assertTrue(connectionsFor(3, 50) <= 2);
    }

    private int connectionsFor(int rounds, int atOnce) throws IOException {
        var clients = ConcurrentHashMap.<String>newKeySet();
        try (TestPort port = new TestPort().with("/hi", exchange -> {
            clients.add(exchange.peer());
            TestPort.says("hello").accept(exchange);
        }).open()) {
            url = port.url();
            for (int i = 0; i < rounds; i++) {
                Stream.generate(() -> get("/hi")).limit(atOnce).toList()
                        .forEach(answer -> assertEquals("hello", answer.join().text()));
            }
        }
        return clients.size();
    }

    @Test
    void aSlowRequestDelaysNoOther() throws IOException {
        var slow = get("/slow");
        try (Socket first = server.accept()) {
            assertEquals("/slow", readRequestPath(first));
            acceptUsedConnection().close();
            assertFalse(slow.isDone());
            respond(first, "late");
            assertEquals("late", slow.join().text());
        }
    }

    @Test
    void aRequestThatTimesOutWhileItWaitsIsNotSent() throws IOException {
        get("/a");
        get("/b");
        try (Socket first = server.accept(); Socket second = server.accept()) {
            readRequestPath(first);
            readRequestPath(second);
            assertFails(TimeoutException.class, client.ask(PeerRequest.get(url, "/late", 1)));
            get("/next");
            respond(first, "");
            assertEquals("/next", readRequestPath(first));
        }
    }

    @Test
    void aRepeatableRequestIsRepeatedIfThePeerClosesTheConnection() throws IOException {
        CompletableFuture<PeerAnswer> answer;
        try (Socket peer = acceptUsedConnection()) {
            answer = client.ask(post().asRepeatable());
            readRequestPath(peer);
        }
        try (Socket peer = server.accept()) {
            echo(peer);
            assertEquals("/post", answer.join().text());
        }
    }

    @Test
    void aRequestIsRepeatedOnlyOnce() throws IOException {
        var answer = get("/fatal");
        for (int i = 0; i < 2; i++) {
            try (Socket peer = server.accept()) {
                assertEquals("/fatal", readRequestPath(peer));
            }
        }
        assertFails(IOException.class, answer);
    }

    @Test
    void otherRequestsAreNotRepeated() throws IOException {
        CompletableFuture<PeerAnswer> answer;
        try (Socket peer = acceptUsedConnection()) {
            answer = client.ask(post());
            readRequestPath(peer);
        }
        assertFails(IOException.class, answer);
        acceptUsedConnection().close();
    }

    @Test
    void aRequestThatTimesOutIsNotRepeated() throws IOException {
        try (Socket peer = acceptUsedConnection()) {
            var late = client.ask(PeerRequest.get(url, "/late", 500));
            assertEquals("/late", readRequestPath(peer));
            assertFails(TimeoutException.class, late);
            assertClosed(peer);
        }
        acceptUsedConnection().close();
    }

    @Test
    void aFailureClosesTheIdleConnectionsToo() throws IOException {
        client.ask(post());
        Socket broken = server.accept();
        readRequestPath(broken);
        try (Socket idle = acceptUsedConnection()) {
            broken.close();
            assertClosed(idle);
        }
    }

    @Test
    void eachRequestToAClosedPortFails() throws IOException {
        server.close();
        Stream.generate(() -> get("/")).limit(5).toList()
                .forEach(answer -> assertFails(IOException.class, answer));
    }

    @Test
    void aConnectionStaysUntilItIsNoLongerUsed() throws IOException {
        try (Socket peer = acceptUsedConnection()) {
            for (int i = 0; i < 3; i++) {
                review();
                var next = get("/next");
                echo(peer);
                assertEquals("/next", next.join().text());
            }
            review();
            review();
            assertClosed(peer);
        }
        acceptUsedConnection().close();
    }

    /// Lets the time pass after which the connections are reviewed.
    private void review() {
        List<Runnable> due = List.copyOf(reviews);
        reviews.clear();
        due.forEach(Runnable::run);
        home.submit(() -> { }).syncUninterruptibly();
    }

    @Test
    void opensOneConnectionUntilThePeerHasAcceptedIt() {
        var dials = new AtomicInteger();
        // The peer never answers the handshake.
        Dialer dialer = new Dialer(TestPort.LOOPS, TIMEOUT_MS, PeerClientTest::anyCertificates)
                .with(new Dialer.Route(url -> {
                    dials.incrementAndGet();
                    return Optional.empty();
                }, Optional.empty()));
        client = client(dialer);
        url = URI.create("https://127.0.0.1:" + server.getLocalPort());
        dialer.ready(url).join();
        get("/a");
        get("/b");
        home.submit(() -> { }).syncUninterruptibly();
        assertEquals(1, dials.get());
    }

    @Test
    void certificatesThatHangAtTheirFirstUseDelayNoOtherRequest() throws IOException {
        var released = new CompletableFuture<TlsContext>();
        client = client(new Dialer(TestPort.LOOPS, TIMEOUT_MS, released::join));
        URI plain = url;
        try {
            url = URI.create("https://127.0.0.1:" + server.getLocalPort());
            get("/");
            url = plain;
            acceptUsedConnection().close();
        } finally {
            released.completeExceptionally(new IOException("released"));
        }
    }

    private static TlsContext anyCertificates() {
        try {
            return TlsContext.forClient(TlsSettings.STANDARD);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void connectionsEndWithTheClient() throws IOException {
        assertConnectionsEnd(client::close);
        assertFails(IOException.class, get("/"));
    }

    private void assertConnectionsEnd(Runnable cause) throws IOException {
        var running = get("/running");
        try (Socket busy = server.accept()) {
            readRequestPath(busy);
            try (Socket idle = acceptUsedConnection()) {
                cause.run();
                assertClosed(idle);
            }
            respond(busy, "done");
            assertEquals("done", running.join().text());
            assertClosed(busy);
        }
    }

    @Test
    void connectionsEndWithEventLoopsThatAreBusyAtTheirStop() throws IOException {
        EventLoops loops = EventLoops.open(1);
        client = new PeerClient(new Dialer(loops, TIMEOUT_MS));
        try (Socket peer = acceptUsedConnection()) {
            loops.group().execute(() -> {
                while (!loops.group().isShuttingDown()) {
                    Thread.onSpinWait();
                }
            });
            loops.close();
            assertClosed(peer);
        }
        assertFails(IOException.class, get("/"));
    }

    /// Replaces server and client by ones with TLS, and returns the client's certificates.
    private TlsContext switchToTls(TestAuthority authority) throws IOException {
        authority.issue("server", "server", "127.0.0.1");
        authority.issue("client", "old");
        server.close();
        server = TlsContext.forServer(authority.settings("server")).current()
                .getServerSocketFactory().createServerSocket(0, 0, server.getInetAddress());
        ((SSLServerSocket) server).setNeedClientAuth(true);
        url = URI.create("https://127.0.0.1:" + server.getLocalPort());
        TlsContext tls = TlsContext.forClient(authority.settings("client"));
        client = client(new Dialer(TestPort.LOOPS, TIMEOUT_MS, () -> tls));
        return tls;
    }

    private void failRenewal() throws IOException {
        var renewal = client.renew(PeerRequest.get(url, "/trial", TIMEOUT_MS));
        try (Socket refused = server.accept()) {
            assertThrows(IOException.class, () -> readRequestPath(refused));
        }
        assertThrows(CompletionException.class, renewal::join);
    }

    @Test
    void anOutdatedConnectionStaysUntilItsSuccessorWorks(@TempDir Path directory)
            throws IOException {
        TestAuthority authority = new TestAuthority(directory);
        TlsContext tls = switchToTls(authority);
        try (Socket before = acceptUsedConnection()) {
            BooleanSupplier changed = tls.outdated();
            Instant now = Instant.now();
            authority.issue("client", now.minusSeconds(20), now.minusSeconds(10), "expired");
            Polling.await(() -> changed.getAsBoolean() && tls.expiry().get().isBefore(now));
            failRenewal();
            review();
            var late = client.ask(PeerRequest.get(url, "/late", 500));
            assertEquals("/late", readRequestPath(before));
            assertFails(TimeoutException.class, late);
            respond(before, "too late");
            var next = get("/next");
            echo(before);
            assertEquals("/next", next.join().text());

            authority.issue("client", "new");
            Polling.await(() -> tls.expiry().get().isAfter(now));
            var renewal = client.renew(PeerRequest.get(url, "/trial", TIMEOUT_MS));
            try (Socket after = echoOnValidConnection()) {
                renewal.join();
                assertClosed(before);
                var last = get("/last");
                echo(after);
                assertEquals("/last", last.join().text());
            }
        }
    }

    /// Accepts connections until one completes its handshake, and echoes on it. A request that
    /// found the old connection busy may have opened one with the expired certificate.
    private Socket echoOnValidConnection() throws IOException {
        while (true) {
            Socket next = server.accept();
            try {
                echo(next);
                return next;
            } catch (SSLHandshakeException expired) {
                next.close();
            }
        }
    }

    @Test
    void aRequestWaitsForABusyConnectionIfNewOnesFailTheirHandshake(@TempDir Path directory)
            throws IOException {
        TestAuthority authority = new TestAuthority(directory);
        switchToTls(authority);
        try (Socket before = acceptUsedConnection()) {
            var first = get("/first");
            assertEquals("/first", readRequestPath(before));
            ((SSLServerSocket) server).setEnabledProtocols(new String[] {"TLSv1.1"});
            failRenewal();
            var second = get("/second");
            try (Socket refused = server.accept()) {
                assertThrows(IOException.class, () -> readRequestPath(refused));
            }
            assertThrows(TimeoutException.class, () -> second.get(1, TimeUnit.SECONDS));
            respond(before, "done");
            echo(before);
            assertEquals("done /second", first.join().text() + " " + second.join().text());
        }
    }

    @Test
    void aConnectionOutlastsANewAuthority(@TempDir Path directory, @TempDir Path other)
            throws IOException {
        TestAuthority authority = new TestAuthority(directory);
        TlsContext tls = switchToTls(authority);
        try (Socket before = acceptUsedConnection()) {
            BooleanSupplier changed = tls.outdated();
            Files.move(new TestAuthority(other).file("ca.pem"), authority.file("ca.pem"),
                    StandardCopyOption.ATOMIC_MOVE);
            Polling.await(changed::getAsBoolean);
            failRenewal();
            review();
            var next = get("/next");
            echo(before);
            assertEquals("/next", next.join().text());
        }
    }

    @Test
    void aRevokedPeerLosesItsConnectionAndGetsNoNewOne(@TempDir Path directory) throws IOException {
        TestAuthority authority = new TestAuthority(directory);
        switchToTls(authority);
        try (SSLSocket before = (SSLSocket) acceptUsedConnection()) {
            authority.revoke((X509Certificate) before.getSession().getLocalCertificates()[0]);
            assertClosed(before);
        }
        var refused = client.open(url);
        try (SSLSocket after = (SSLSocket) server.accept()) {
            after.getSession(); // runs the handshake, however it ends
            String reason = assertThrows(CompletionException.class, refused::join).getMessage();
            assertTrue(reason.contains("revoked in"), reason);
        }
    }

    @Test
    void aRenewedCertificateIsUsedAfterAReview(@TempDir Path directory) throws IOException {
        TestAuthority authority = new TestAuthority(directory);
        TlsContext tls = switchToTls(authority);
        try (SSLSocket before = (SSLSocket) acceptUsedConnection()) {
            assertEquals("CN=old", before.getSession().getPeerPrincipal().getName());
            BooleanSupplier renewed = tls.outdated();
            authority.issue("client", "new");
            Polling.await(renewed::getAsBoolean);
            review();
            try (SSLSocket after = (SSLSocket) acceptUsedConnection()) {
                assertEquals("CN=new", after.getSession().getPeerPrincipal().getName());
            }
        }
    }
}
