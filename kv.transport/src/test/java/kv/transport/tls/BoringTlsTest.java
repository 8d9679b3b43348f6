package kv.transport.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.OpenSslSessionContext;
import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import kv.testing.Polling;
import kv.transport.TestPort;
import kv.transport.tls.file.TestAuthority;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Which connections use BoringSSL, and what differs with it. [TlsPortTest] runs with it too.
@Timeout(60)
@EnabledIf("kv.transport.tls.MemberCall#hasLibrary")
class BoringTlsTest {

    private static final String HOST = "127.0.0.1";

    @TempDir
    private Path directory;
    private TestAuthority authority;
    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
    private final InstantSource clock = now::get;

    @BeforeEach
    void certify() throws IOException {
        authority = new TestAuthority(directory);
        authority.issue("server", "server", HOST, "store", "a_b");
        authority.issue("member", "member");
    }

    private TestPort port(TlsSettings settings, TlsProvider provider, boolean asksClients)
            throws IOException {
        return MemberCall.port(new TlsPort(
                new TlsContext(settings, true, clock, provider), asksClients, false, false));
    }

    private TestPort port() throws IOException {
        return port(authority.settings("server"), TlsProvider.AUTO, true);
    }

    private TlsContext member(TlsProvider provider) throws IOException {
        return new TlsContext(authority.settings("member"), false, clock, provider);
    }

    @ParameterizedTest
    @CsvSource({
        "AUTO, AUTO, true, 127.0.0.1, boringssl to boringssl",
        "AUTO, AUTO, true, store, boringssl to boringssl",
        "AUTO, AUTO, true, a_b, java to java",
        "AUTO, JAVA, true, store, boringssl to java",
        "JAVA, AUTO, true, store, java to java",
        "JAVA, AUTO, false, store, java to boringssl",
        "JAVA, BORINGSSL, true, store, java to boringssl",
        "JAVA, JAVA, false, store, java to java"})
    void choosesTheImplementation(TlsProvider client, TlsProvider server, boolean asksClients,
            String host, String expected) throws IOException {
        try (TestPort port = port(authority.settings("server"), server, asksClients)) {
            assertEquals(expected, MemberCall.ask(port, member(client), host).join());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384", "TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA384"})
    void offersTheConfiguredSuiteAndVersion(String suite) throws IOException {
        TlsSettings narrow = settings("server", TlsProtocols.of("", "TLS1.2", List.of(suite)));
        try (TestPort port = port(narrow, TlsProvider.AUTO, false)) {
            TlsContext client = member(TlsProvider.JAVA);
            assertEquals("java to java", MemberCall.ask(port, client, HOST).join());
            assertEquals("java to java",
                    MemberCall.ask(port, member(TlsProvider.AUTO), HOST).join());
            assertEquals(suite, tls(dial(port, client, HOST)).engine().getSession()
                    .getCipherSuite());
        }
    }

    @Test
    void refusesTls12IfAllSuitesAreOfTls13() throws IOException {
        var suites = TlsProtocols.of("", "", List.of("TLS_AES_128_GCM_SHA256"));
        try (TestPort port = port(settings("server", suites), TlsProvider.AUTO, false)) {
            TlsContext old = javaMember(TlsProtocols.of("", "TLS1.2", List.of()));
            assertEquals("remote error: tls: handshake failure", refusal(port, old, HOST));
            TlsContext recent = javaMember(TlsProtocols.of("TLS1.3", "", List.of()));
            assertEquals("java to boringssl", MemberCall.ask(port, recent, HOST).join());
        }
    }

    @Test
    void findsTls13OnlyInAWholeHello() throws IOException {
        var channel = new EmbeddedChannel(
                member(TlsProvider.AUTO).connectNatively(HOST, 1).orElseThrow());
        ByteBuf hello = channel.readOutbound();
        for (int bytes = 0; bytes <= hello.readableBytes(); bytes++) {
            assertEquals(bytes == hello.readableBytes(),
                    new ClientHello(hello.slice(0, bytes)).offersTls13());
        }
        hello.release();
        channel.finishAndReleaseAll();
    }

    @ParameterizedTest
    @CsvSource({"JAVA, java to java", "BORINGSSL, boringssl to boringssl"})
    void limitsTheChainOfEachSide(TlsProvider provider, String served) throws IOException {
        lengthen("member", 7);
        lengthen("server", 9);
        try (TestPort port = port(authority.settings("server"), provider, true)) {
            assertEquals(served, MemberCall.ask(port, member(provider), HOST).join());
            lengthen("member", 1);
            assertTrue(refusal(port, member(provider), HOST).startsWith("remote error"));
        }
        lengthen("server", 1);
        try (TestPort port = port(authority.settings("server"), provider, false)) {
            assertTrue(refusal(port, member(provider), HOST).matches(".*chain.*10.*"));
        }
        authority.issue("server", "server", HOST);
        authority.issue("member", "member");
        authority.revoke(lengthen("member", 7));
        try (TestPort port = port(authority.settings("server"), provider, true)) {
            assertEquals("remote error: tls: bad certificate",
                    refusal(port, member(provider), HOST));
        }
    }

    /// Adds certificates that the chain does not need, and returns the last. They have the name of
    /// the authority, because no others are sent.
    private X509Certificate lengthen(String name, int certificates) throws IOException {
        X509Certificate last = null;
        for (int i = 0; i < certificates; i++) {
            last = authority.issue("unneeded", "authority of " + directory.getFileName());
            Files.write(authority.file(name + ".pem"),
                    Files.readAllBytes(authority.file("unneeded.pem")), StandardOpenOption.APPEND);
        }
        return last;
    }

    private TlsContext javaMember(TlsProtocols protocols) throws IOException {
        return new TlsContext(settings("member", protocols), false, clock, TlsProvider.JAVA);
    }

    private TlsSettings settings(String name, TlsProtocols protocols) {
        TlsSettings all = authority.settings(name);
        return new TlsSettings(all.certificate(), all.key(), all.authorities(), all.revoked(),
                all.names(), all.hosts(), false, protocols);
    }

    private static Channel dial(TestPort port, TlsContext client, String host) {
        return MemberCall.dialer(client)
                .dial(URI.create("https://" + host + ":" + port.url().getPort())).join();
    }

    private static SslHandler tls(Channel channel) {
        return channel.pipeline().get(SslHandler.class);
    }

    @Test
    void sendsTheNameOfTheServer() throws IOException {
        var channel = new EmbeddedChannel(
                member(TlsProvider.AUTO).connectNatively("store.", 1).orElseThrow());
        ByteBuf hello = channel.readOutbound();
        assertTrue(hello.toString(StandardCharsets.ISO_8859_1).contains("\0\5store"));
        hello.release();
        channel.finishAndReleaseAll();
    }

    private static String refusal(TestPort port, TlsContext client, String host) {
        return TlsFailures.reason(assertThrows(CompletionException.class,
                MemberCall.ask(port, client, host)::join)).orElseThrow();
    }

    @Test
    void reportsRefusalsAsJavaDoes() throws IOException {
        authority.revoke(authority.issue("member", "member"));
        try (TestPort port = port()) {
            assertEquals("remote error: tls: bad certificate",
                    refusal(port, member(TlsProvider.AUTO), HOST));
            assertTrue(refusal(port, member(TlsProvider.AUTO), "other")
                    .endsWith("not for other (Subject Alternative Name)"));
        }
    }

    @Test
    void resumesNoSessionAfterItsCertificateHasExpired() throws IOException {
        Instant start = now.get();
        authority.issue("member", start.minusSeconds(60), start.plusSeconds(600), "brief");
        TlsContext client = member(TlsProvider.AUTO);
        try (TestPort port = port()) {
            assertEquals(MemberCall.BOTH_BORINGSSL, MemberCall.ask(port, client, HOST).join());
            BooleanSupplier outdated = client.outdated();
            now.set(start.plusSeconds(590));
            assertEquals(MemberCall.BOTH_BORINGSSL, MemberCall.ask(port, client, HOST).join());
            assertFalse(outdated.getAsBoolean());
            now.set(start.plusSeconds(610));
            assertEquals("remote error: tls: bad certificate", refusal(port, client, HOST));
            assertTrue(outdated.getAsBoolean());
        }
    }

    @Test
    void freesAReplacedContextWithItsLastConnection() throws IOException {
        TlsContext client = member(TlsProvider.AUTO);
        var channel = new EmbeddedChannel(client.connectNatively(HOST, 1).orElseThrow());
        var engine = (ReferenceCountedOpenSslEngine) tls(channel).engine();
        var sessions = (OpenSslSessionContext) engine.getSession().getSessionContext();
        BooleanSupplier replaced = client.outdated();
        authority.issue("member", "renewed");
        Polling.await(replaced::getAsBoolean);
        assertTrue(sessions.isSessionCacheEnabled());
        channel.finishAndReleaseAll();
        assertEquals(0, engine.refCnt());
        // The native context is a null pointer now.
        assertThrows(NullPointerException.class, sessions::isSessionCacheEnabled);
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "false, 6", "true, 6"})
    void givesUpOnAnIncompleteHello(boolean takesPlain, int bytes) throws IOException {
        var refusals = new AtomicInteger();
        var channel = new EmbeddedChannel();
        channel.freezeTime();
        new TlsPort(TlsContext.forServer(authority.settings("server")), true, false, takesPlain)
                .secure(channel, List.of(), refusals::incrementAndGet);
        channel.writeInbound(Unpooled.wrappedBuffer(new byte[] {22, 3, 1, 2, 0, 1}, 0, bytes));
        channel.advanceTimeBy(10, TimeUnit.SECONDS);
        channel.runPendingTasks();
        assertFalse(channel.isOpen());
        assertEquals(1, refusals.get());
    }
}
