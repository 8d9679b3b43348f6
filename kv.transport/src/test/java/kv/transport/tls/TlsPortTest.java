package kv.transport.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandler;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.logging.Logger;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import kv.testing.Polling;
import kv.transport.ConnectionLimits;
import kv.transport.RawClient;
import kv.transport.TestPort;
import kv.transport.netty.EventLoops;
import kv.transport.tls.file.OwnCertificate;
import kv.transport.tls.file.TestAuthority;
import kv.transport.tls.file.TlsFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
@ParameterizedClass
@EnumSource(value = TlsProvider.class, names = {"JAVA", "BORINGSSL"})
class TlsPortTest {

    private static final String GET = "GET /hi HTTP/1.1\r\nHost: h\r\nConnection: close\r\n\r\n";
    private static final int PATIENCE_MS = 10_000;

    @Parameter
    private TlsProvider provider;
    @TempDir
    private Path directory;
    private TestAuthority authority;

    @BeforeEach
    void certifyServer() throws IOException {
        authority = new TestAuthority(directory);
        authority.issue("server", "server", "127.0.0.1");
    }

    private TlsContext server(TlsSettings settings) throws IOException {
        return new TlsContext(settings, true, InstantSource.system(), provider);
    }

    private TestPort port(TlsSettings settings, boolean asksClients) throws IOException {
        return port(new TlsPort(server(settings), asksClients, false, false));
    }

    private static TestPort port(TlsPort tls) throws IOException {
        return unopened(tls).open();
    }

    private static TestPort unopened(TlsPort tls) {
        return new TestPort().at("https://127.0.0.1:0").with(tls)
                .with("/hi", TestPort.says("hello"));
    }

    private static SSLSocket socket(TestPort port, TlsSettings client, String... protocols)
            throws IOException {
        var socket = (SSLSocket) TlsContext.forClient(client).current().getSocketFactory()
                .createSocket("127.0.0.1", port.url().getPort());
        socket.setSoTimeout(PATIENCE_MS);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        parameters.setApplicationProtocols(protocols);
        socket.setSSLParameters(parameters);
        return socket;
    }

    private static String ask(TestPort port, TlsSettings client) throws IOException {
        try (SSLSocket socket = socket(port, client)) {
            socket.getOutputStream().write(GET.getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        }
    }

    private static void assertServes(TestPort port, TlsSettings client) throws IOException {
        assertTrue(ask(port, client).endsWith("hello"));
    }

    /// Fails if the port accepts the client. To refuse it, the server may send a TLS alert or close
    /// the connection.
    private static void assertRefuses(TestPort port, TlsSettings client) {
        try {
            assertEquals("", ask(port, client));
        } catch (IOException alert) {
            assertTrue(alert instanceof SSLException || alert instanceof SocketException);
        }
    }

    @Test
    void servesClientsThatTrustTheAuthority() throws IOException {
        TestAuthority other = new TestAuthority(Files.createDirectory(directory.resolve("other")));
        try (TestPort port = port(authority.settings("server"), false)) {
            assertServes(port, authority.strangerSettings());
            assertRefuses(port, other.strangerSettings());
        }
    }

    @Test
    void servesOnlyClientsWithACertificate() throws IOException {
        authority.issue("alice", "alice");
        TestAuthority other = new TestAuthority(Files.createDirectory(directory.resolve("other")));
        other.issue("mallory", "alice");
        TlsSettings mallory = other.settings("mallory");
        try (TestPort port = port(authority.settings("server"), true)) {
            assertServes(port, authority.settings("alice"));
            assertRefuses(port, authority.strangerSettings());
            assertRefuses(port, new TlsSettings(mallory.certificate(), mallory.key(),
                    authority.strangerSettings().authorities(), Optional.empty(), Set.of(),
                    Set.of(), false, TlsProtocols.STANDARD));
        }
    }

    @Test
    void servesOnlyAllowedNames() throws IOException {
        authority.issue("alice", "alice", "a.example.com");
        authority.issue("bob", "bob", "b.example.org");
        TlsSettings all = authority.settings("server");
        TlsSettings byName = new TlsSettings(all.certificate(), all.key(), all.authorities(),
                all.revoked(), Set.of("alice"), Set.of(), false, all.protocols());
        TlsSettings byHost = new TlsSettings(all.certificate(), all.key(), all.authorities(),
                all.revoked(), Set.of(), Set.of("a.example.com"), false, all.protocols());
        for (TlsSettings settings : List.of(byName, byHost)) {
            try (TestPort port = port(settings, true)) {
                assertServes(port, authority.settings("alice"));
                assertRefuses(port, authority.settings("bob"));
            }
        }
    }

    @Test
    void rejectsARevokedCertificateWithoutARestart() throws IOException {
        X509Certificate alice = authority.issue("alice", "alice");
        authority.issue("bob", "bob");
        try (TestPort port = port(authority.settings("server"), true)) {
            assertServes(port, authority.settings("alice"));
            authority.revoke(alice);
            Polling.eventually(() -> assertRefuses(port, authority.settings("alice")));
            assertServes(port, authority.settings("bob"));
        }
    }

    @Test
    void revokesWhileAnotherFileIsMissing() throws IOException {
        X509Certificate alice = authority.issue("alice", "alice");
        authority.issue("bob", "bob");
        try (TestPort port = port(authority.settings("server"), true)) {
            Files.delete(authority.file("server.key"));
            authority.revoke(alice);
            Polling.eventually(() -> assertRefuses(port, authority.settings("alice")));
            assertServes(port, authority.settings("bob"));
        }
    }

    /// Makes a request with a context that keeps its sessions.
    ///
    /// @return false if a session was resumed
    private static boolean fullHandshake(TestPort port, TlsContext client, String version)
            throws IOException {
        try (var socket = (SSLSocket) client.current().getSocketFactory()
                .createSocket("127.0.0.1", port.url().getPort())) {
            socket.setEnabledProtocols(new String[] {version});
            long before = System.currentTimeMillis();
            socket.getOutputStream().write(GET.getBytes(StandardCharsets.US_ASCII));
            if (socket.getInputStream().readAllBytes().length == 0) {
                throw new SocketException("closed without a response");
            }
            return socket.getSession().getCreationTime() >= before;
        }
    }

    @ParameterizedTest
    @CsvSource({"TLSv1.2, true", "TLSv1.3, true", "TLSv1.2, false", "TLSv1.3, false"})
    void resumesNoSessionAfterItsCertificateHasExpired(String version, boolean ofClient)
            throws IOException {
        Instant start = Instant.now();
        var now = new AtomicReference<>(start);
        authority.issue("alice", "alice");
        authority.issue(ofClient ? "alice" : "server", start.minusSeconds(60),
                start.plusSeconds(600), "brief", "127.0.0.1");
        var server = new TlsContext(authority.settings("server"), true, now::get, provider);
        var client = new TlsContext(authority.settings("alice"), false, now::get, provider);
        try (TestPort port = port(new TlsPort(server, true, false, false))) {
            assertTrue(fullHandshake(port, client, version));
            now.set(start.plusSeconds(590));
            assertFalse(fullHandshake(port, client, version));
            now.set(start.plusSeconds(610));
            assertThrows(IOException.class, () -> fullHandshake(port, client, version));
        }
    }

    @Test
    void connectsByANameWithAnUnderscore() throws Exception {
        authority.issue("server", "server", "stack_store");
        SslHandler client = TlsContext.forClient(authority.strangerSettings())
                .connect("stack_store", 1);
        assertEquals("stack_store", new String(client.engine().getSSLParameters().getServerNames()
                .getFirst().getEncoded(), StandardCharsets.US_ASCII));
        try (TestPort port = port(authority.settings("server"), false)) {
            new Bootstrap().group(TestPort.LOOPS.group())
                    .channel(TestPort.LOOPS.epoll()
                            ? EpollSocketChannel.class : NioSocketChannel.class)
                    .handler(client).connect("127.0.0.1", port.url().getPort());
            client.handshakeFuture().get().close();
        }
    }

    /// Connects as kvd's clients do, which send their part of the handshake at once. Java's socket
    /// sends each message alone; if the server refuses the first and closes, a later write fails
    /// before the alert is read.
    private static Throwable refusal(TestPort port, TlsSettings client) throws Exception {
        SslHandler tls = TlsContext.forClient(client).connect("127.0.0.1", 1);
        var failure = new CompletableFuture<Throwable>();
        new Bootstrap().group(TestPort.LOOPS.group())
                .channel(TestPort.LOOPS.epoll() ? EpollSocketChannel.class : NioSocketChannel.class)
                .handler(new ChannelInboundHandlerAdapter() {
                    @Override
                    public void handlerAdded(ChannelHandlerContext ctx) {
                        ctx.pipeline().addFirst(tls);
                    }

                    @Override
                    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
                        failure.complete(cause);
                        ctx.close();
                    }
                }).connect("127.0.0.1", port.url().getPort());
        return failure.get();
    }

    @Test
    void reportsARefusalOnBothSidesInEtcdsWords() throws Exception {
        var logged = new CompletableFuture<String>();
        Logger log = Logger.getLogger(HandshakeCheck.class.getName());
        log.setFilter(record -> !record.getMessage().contains("CN=old")
                || logged.complete(record.getMessage()));
        Instant now = Instant.now();
        authority.issue("old", now.minusSeconds(60), now.minusSeconds(30), "old");
        try (TestPort port = port(authority.settings("server"), true)) {
            Throwable failure = refusal(port, authority.settings("old"));
            assertEquals(Optional.of("remote error: tls: bad certificate"),
                    TlsFailures.reason(failure));
            assertTrue(logged.get().matches("rejected connection on client endpoint from"
                    + " 127.0.0.1:\\d+: the certificate of CN=old: expired since .* .Not After."),
                    logged.get());
        } finally {
            log.setFilter(null);
        }
    }

    @Test
    void predictsTheRefusalOfTheCertificateThatIsUsed() throws IOException {
        Instant now = Instant.now();
        authority.issue("old", now.minusSeconds(60), now.minusSeconds(30), "old");
        TlsContext port = server(authority.settings("server"));
        TlsContext caller = TlsContext.forClient(authority.settings("old"));
        assertEquals(Optional.empty(), port.refusalBy(caller));
        assertTrue(caller.refusalBy(port).orElseThrow().contains("old.pem: the certificate of"));
    }

    @Test
    void usesANewCertificateWhenItsKeyExists() throws IOException {
        TlsContext context = server(authority.settings("server"));
        try (TestPort port = port(new TlsPort(context, false, false, false))) {
            TestAuthority next = new TestAuthority(Files.createDirectory(directory.resolve("b")));
            next.issue("server", "server", "127.0.0.1");
            Files.copy(next.file("server.pem"), authority.file("server.pem"),
                    StandardCopyOption.REPLACE_EXISTING);
            awaitWarning(context, authority.file("server.key"));
            assertServes(port, authority.strangerSettings());
            Files.copy(next.file("server.key"), authority.file("server.key"),
                    StandardCopyOption.REPLACE_EXISTING);
            Polling.eventually(() -> assertServes(port, next.strangerSettings()));
            assertRefuses(port, authority.strangerSettings());
        }
    }

    /// Waits until the context has found that it cannot use a file.
    private static void awaitWarning(TlsContext context, Path file) throws IOException {
        var warned = new CompletableFuture<Void>();
        Logger log = Logger.getLogger(TlsContext.class.getName());
        log.setFilter(record -> !record.getMessage().contains("stay in use")
                || !record.getMessage().contains(file.toString()) || warned.complete(null));
        try {
            Polling.await(() -> context.current() != null && warned.isDone());
        } finally {
            log.setFilter(null);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRevocationEndsTheOpenConnectionsOfThatCertificateAlone(boolean peers) throws IOException {
        var revoked = authority.issue("alice", "alice");
        authority.issue("bob", "bob");
        var tls = new TlsPort(server(authority.settings("server")), true, false, false);
        try (TestPort port = (peers ? unopened(tls).forPeers() : unopened(tls)).open();
                SSLSocket bob = socket(port, authority.settings("bob"));
                SSLSocket alice = socket(port, authority.settings("alice"))) {
            askAndStay(bob);
            askAndStay(alice);
            authority.revoke(revoked);

            assertEquals(-1, alice.getInputStream().read());
            askAndStay(bob);
        }
    }

    private static void askAndStay(SSLSocket socket) throws IOException {
        socket.getOutputStream().write(
                GET.replace("close", "keep-alive").getBytes(StandardCharsets.US_ASCII));
        var response = new StringBuilder();
        while (response.indexOf("hello") < 0) {
            int next = socket.getInputStream().read();
            assertTrue(next >= 0, "the connection is closed");
            response.append((char) next);
        }
    }

    @Test
    void aCutListAdmitsNobodyWhoIsRevoked() throws IOException {
        authority.revoke(authority.issue("alice", "alice"));
        TlsContext context = server(authority.settings("server"));
        try (TestPort port = port(new TlsPort(context, true, false, false))) {
            Path list = authority.file("crl.pem");
            Files.write(list, Arrays.copyOf(Files.readAllBytes(list), 100));
            awaitWarning(context, list);
            TlsSettings alice = authority.settings("alice");
            assertRefuses(port, new TlsSettings(alice.certificate(), alice.key(),
                    alice.authorities(), Optional.empty(), Set.of(), Set.of(), false,
                    alice.protocols()));
        }
    }

    /// Operators may copy files with their old timestamps, or correct permissions later.
    @Test
    void noticesAFileWithTheSameSizeAndTime() throws IOException {
        TlsContext context = server(authority.settings("server"));
        SSLContext before = context.current();
        assertSame(before, context.current());
        Path file = authority.file("crl.pem");
        var written = Files.getLastModifiedTime(file);
        Files.write(file, Files.readAllBytes(file));
        Files.setLastModifiedTime(file, written);
        Polling.eventually(() -> assertNotSame(before, context.current()));
    }

    @Test
    void servesACertificateWhoseFileHoldsOthersInAnyOrder() throws IOException {
        TestAuthority other = new TestAuthority(Files.createDirectory(directory.resolve("other")));
        String own = Files.readString(authority.file("server.pem"));
        Files.writeString(authority.file("server.pem"), own
                + Files.readString(other.file("ca.pem"))
                + Files.readString(authority.file("ca.pem")) + own);
        try (TestPort port = port(authority.settings("server"), false)) {
            assertServes(port, authority.strangerSettings());
        }
    }

    /// After the complete response, the last TLS record must be an alert (close_notify). Only TLS
    /// 1.2 shows the record type in plain text.
    @Test
    void tellsThatTheResponseIsComplete() throws IOException {
        var received = new ByteArrayOutputStream();
        try (TestPort port = port(authority.settings("server"), false);
                var plain = new RecordingSocket(port.url().getPort(), received);
                var socket = (SSLSocket) TlsContext.forClient(authority.strangerSettings())
                        .current().getSocketFactory().createSocket(
                                plain, "127.0.0.1", port.url().getPort(), true)) {
            socket.setEnabledProtocols(new String[] {"TLSv1.2"});
            socket.getOutputStream().write(GET.getBytes(StandardCharsets.US_ASCII));
            socket.getInputStream().readAllBytes();
        }
        ByteBuffer records = ByteBuffer.wrap(received.toByteArray());
        byte type = 0;
        while (records.hasRemaining()) {
            type = records.get();
            int length = records.getShort(records.position() + 2);
            records.position(records.position() + 4 + length);
        }
        assertEquals(21, type);
    }

    /// A socket that keeps a copy of everything it receives.
    private static final class RecordingSocket extends Socket {

        private final OutputStream copy;

        RecordingSocket(int port, OutputStream copy) throws IOException {
            super("127.0.0.1", port);
            this.copy = copy;
        }

        @Override
        public InputStream getInputStream() throws IOException {
            return new FilterInputStream(super.getInputStream()) {
                @Override
                public int read(byte[] target, int from, int length) throws IOException {
                    int count = super.read(target, from, length);
                    if (count > 0) {
                        copy.write(target, from, count);
                    }
                    return count;
                }
            };
        }
    }

    @Test
    void refusesASecondHandshake() throws IOException {
        try (TestPort port = port(authority.settings("server"), false);
                SSLSocket socket = socket(port, authority.strangerSettings())) {
            socket.setEnabledProtocols(new String[] {"TLSv1.2"});
            socket.startHandshake();
            assertThrows(IOException.class, () -> {
                socket.startHandshake();
                socket.getOutputStream().write(GET.getBytes(StandardCharsets.US_ASCII));
                socket.getInputStream().readAllBytes();
            });
        }
    }

    @Test
    void checksTheClientAddressAgainstItsCertificate() throws IOException {
        authority.issue("here", "here", "127.0.0.1");
        authority.issue("elsewhere", "elsewhere", "192.0.2.1");
        authority.issue("nowhere", "nowhere");
        TlsContext context = server(authority.settings("server"));
        try (TestPort port = port(new TlsPort(context, true, true, false))) {
            assertServes(port, authority.settings("here"));
            assertServes(port, authority.settings("nowhere"));
            assertRefuses(port, authority.settings("elsewhere"));
        }
    }

    @Test
    void negotiatesAProtocolWithAlpn() throws IOException {
        try (TestPort port = port(authority.settings("server"), false)) {
            try (SSLSocket socket = socket(port, authority.strangerSettings(), "x", "http/1.1")) {
                socket.startHandshake();
                assertEquals("http/1.1", socket.getApplicationProtocol());
            }
            try (SSLSocket socket = socket(port, authority.strangerSettings(), "x")) {
                socket.startHandshake();
                assertEquals("", socket.getApplicationProtocol());
            }
        }
    }

    @Test
    void servesPlaintextClientsIfAllowed() throws IOException {
        TlsContext context = server(authority.settings("server"));
        try (TestPort port = port(new TlsPort(context, false, false, true));
                RawClient plain = port.client()) {
            assertServes(port, authority.strangerSettings());
            assertTrue(plain.say(GET).hearAll().endsWith("hello"));
        }
    }

    /// Clients that start with plain HTTP, random bytes, an incomplete ClientHello, or one with an
    /// excessive length.
    @ParameterizedTest
    @ValueSource(strings = {GET, "\u0000\u0001\u0002\u0003\u0004\u0005\u0006\u0007",
            "\u0016\u0003\u0001\u00ff\u00ffabc", "\u0016\u0003\u0001\u0000\u0005\u0001\u0000\u0000"
                    + "\u0001\u0000"})
    void closesConnectionsThatDoNotSpeakTls(String said) throws IOException {
        try (TestPort port = port(authority.settings("server"), false)) {
            try (RawClient client = port.client()) {
                String answer = client.say(said).closeSending().hearAll();
                assertTrue(answer.length() < 20, answer);
            }
            assertServes(port, authority.strangerSettings());
        }
    }

    /// Clients that send nothing, or half a ClientHello, and keep the connection open.
    @ParameterizedTest
    @ValueSource(strings = {"", "\u0016\u0003\u0001\u0002\u0000\u0001"})
    void closesConnectionsWithoutAHandshakeAtTheDeadline(String said) throws IOException {
        try (TestPort port = unopened().with(new ConnectionLimits(9, 100, 1 << 20)).open();
                RawClient client = port.client()) {
            assertTrue(client.say(said).hearAll().length() < 20);
        }
    }

    @Test
    void takesNoMoreRequestsFromAClientThatNeverReads() throws Exception {
        var served = new Semaphore(0);
        byte[] large = new byte[1 << 20];
        try (TestPort port = unopened().with("/large", exchange -> {
            exchange.respond(200, Map.of(), large);
            // Counted by a later task, when the loop has taken all requests that it will take.
            exchange.loop().execute(served::release);
        }).open(); SSLSocket deaf = socket(port, authority.strangerSettings())) {
            deaf.getOutputStream().write("GET /large HTTP/1.1\r\nHost: h\r\n\r\n".repeat(100)
                    .getBytes(StandardCharsets.US_ASCII));
            served.acquire();
            assertServes(port, authority.strangerSettings());
            assertTrue(served.availablePermits() < 50, served::toString);
        }
    }

    private TestPort unopened() throws IOException {
        return unopened(new TlsPort(
                server(authority.settings("server")), false, false, false));
    }

    /// Moves the server to another authority, file by file, while a client connects again and
    /// again.
    @Test
    void servesEveryHandshakeWhileAllFilesAreReplaced() throws Exception {
        TestAuthority next = new TestAuthority(Files.createDirectory(directory.resolve("next")));
        next.issue("server", "server", "127.0.0.1");
        next.issue("carol", "carol");
        authority.issue("alice", "alice");
        X509Certificate bob = authority.issue("bob", "bob");
        Files.write(next.file("ca.pem"), Files.readAllBytes(authority.file("ca.pem")),
                StandardOpenOption.APPEND);
        TlsContext context = server(authority.settings("server"));
        try (TestPort port = port(new TlsPort(context, true, false, false));
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            assertRefuses(port, next.settings("carol"));
            assertServes(port, authority.settings("bob"));
            next.revoke(bob);
            Callable<Void> calls = () -> {
                assertServes(port, authority.settings("alice"));
                assertServes(port, authority.settings("alice"));
                return null;
            };
            for (String file : List.of("ca.pem", "server.pem", "server.key", "crl.pem")) {
                Future<Void> load = threads.submit(calls);
                assertServes(port, authority.settings("alice"));
                SSLContext before = context.current();
                Files.move(Files.copy(next.file(file), authority.file("new")),
                        authority.file(file), StandardCopyOption.ATOMIC_MOVE);
                if (file.equals("server.pem")) {
                    awaitWarning(context, authority.file("server.key"));
                } else {
                    Polling.await(() -> context.current() != before);
                }
                calls.call();
                load.get();
            }
            assertServes(port, next.settings("carol"));
            assertRefuses(port, authority.settings("bob"));
        }
    }

    @Test
    void servesWithAGeneratedCertificate() throws IOException {
        Path own = directory.resolve("fixtures/client");
        TlsSettings settings = TlsSettings.selfSigned(
                OwnCertificate.files("--auto-tls", own, List.of("127.0.0.1"), 1),
                TlsProtocols.STANDARD);
        TlsSettings client = new TlsSettings(Optional.empty(), Optional.empty(),
                Optional.of(new TlsFile("--cacert", own.resolve("cert.pem"))), Optional.empty(),
                Set.of(), Set.of(), false, TlsProtocols.STANDARD);
        try (TestPort port = port(settings, false)) {
            assertServes(port, client);
            assertServes(port, settings);
        }
        String made = Files.readString(own.resolve("cert.pem"));
        OwnCertificate.files("--auto-tls", own, List.of("h"), 1);
        assertEquals(made, Files.readString(own.resolve("cert.pem")));
    }

    /// The event loop is held until the ClientHello and the end of the stream have both arrived.
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void beginsNoHandshakeForAClientThatHasLeft(boolean nio) throws Exception {
        SSLEngine engine =
                TlsContext.forClient(authority.strangerSettings()).current().createSSLEngine();
        engine.setUseClientMode(true);
        ByteBuffer hello = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), hello);
        var held = new Semaphore(0);
        try (EventLoops loops = nio ? EventLoops.openNio(1) : EventLoops.open(1);
                TestPort port = unopened().on(loops).open()) {
            loops.group().execute(held::acquireUninterruptibly);
            try (RawClient client = port.client()) {
                client.say(Arrays.copyOf(hello.array(), hello.position())).closeSending();
                held.release();
                assertEquals(0, client.hearAll().length());
            }
            assertServes(port, authority.strangerSettings());
        }
    }
}
