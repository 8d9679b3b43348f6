package kv.transport.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.security.auth.x500.X500Principal;
import kv.transport.tls.file.CertificateAuthority;
import kv.transport.tls.file.TestAuthority;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ClientHandshakesTest {

    private static final String INIT_CA = "CN=ca 0123456789abcdef,O=kvd";

    private Instant now = Instant.now();
    private final ClientHandshakes handshakes = new ClientHandshakes(() -> now);
    private TestAuthority authority;

    @BeforeEach
    void certify(@TempDir Path directory) throws IOException {
        authority = new TestAuthority(directory);
        authority.issue("server", "server", "store");
    }

    @ParameterizedTest
    @EnumSource(names = {"JAVA", "BORINGSSL"})
    void recordsClientsButNotTheMemberItself(TlsProvider provider) throws IOException {
        authority.issue("shop", "shop");
        handshake(provider, authority.settings("shop"), "store");
        handshake(provider, authority.settings("server"), "store");
        assertEquals(List.of("shop"), names());
    }

    @ParameterizedTest
    @EnumSource(names = {"JAVA", "BORINGSSL"})
    void countsRefusalsByEitherSide(TlsProvider provider) throws IOException {
        authority.issue("shop", inDays(-2), inDays(-1), "shop");
        handshake(provider, authority.strangerSettings(), "store");
        now = now.plusSeconds(60);
        handshake(provider, authority.settings("shop"), "other-host");
        assertEquals(List.of(), handshakes.lastingFailures());

        handshake(provider, authority.settings("shop"), "store");
        assertEquals(3, handshakes.lastingFailures().getFirst().count());
        assertTrue(handshakes.lastingFailures().getFirst().reason().contains("CN=shop"));
        assertEquals(List.of(), names());

        now = now.plusSeconds(181);
        assertEquals(List.of(), handshakes.lastingFailures());
    }

    @ParameterizedTest
    @EnumSource(names = {"JAVA", "BORINGSSL"})
    void ignoresProbes(TlsProvider provider) throws IOException {
        for (int i = 0; i < 3; i++) {
            now = now.plusSeconds(60);
            accept(provider).finishAndReleaseAll();
            EmbeddedChannel plain = accept(provider);
            plain.writeInbound(
                    Unpooled.copiedBuffer("GET / HTTP/1.1\r\n\r\n", StandardCharsets.UTF_8));
            plain.finishAndReleaseAll();
            EmbeddedChannel silent = accept(provider);
            silent.advanceTimeBy(1, TimeUnit.HOURS);
            silent.runPendingTasks();
            assertFalse(silent.isOpen());
        }
        assertEquals(List.of(), handshakes.lastingFailures());
    }

    @Test
    void remembersAClientUntilADayAfterItsLastConnection() throws Exception {
        EmbeddedChannel connection = from("a");
        handshakes.onAdmitted(connection, certificate(INIT_CA, "CN=shop", 365));
        now = inDays(340);
        assertEquals(1, handshakes.uses().getFirst().connections());
        connection.close();
        now = inDays(1);
        assertEquals(0, handshakes.uses().getFirst().connections());
        now = inDays(1);
        assertEquals(List.of(), names());
    }

    @ParameterizedTest
    @CsvSource({"true, 1, 0, true", "true, 365, 334, false", "false, 365, 334, false",
        "false, 365, 336, true", "false, 90, 61, false", "false, 90, 69, true",
        "false, 1, 100, false", "false, 30, 29, false"})
    void renewalDependsOnTheLifetime(boolean fromInit, int days, int ageDays, boolean due)
            throws Exception {
        handshakes.onAdmitted(from("a"), certificate(fromInit ? INIT_CA : "CN=ca", "CN=a", days));
        now = inDays(ageDays);
        assertEquals(due, handshakes.uses().getFirst().renewalDue());
    }

    @Test
    void leavesOutTheCertificatesOfMembers() throws Exception {
        handshakes.onAdmitted(from("a"), certificate(INIT_CA, "OU=m2,O=kvd", 1));
        handshakes.onAdmitted(from("a"), certificate(INIT_CA, "CN=root", 7));
        assertEquals(List.of(), names());
        handshakes.onAdmitted(from("a"), certificate(INIT_CA, "CN=root", 365));
        assertEquals(List.of("root"), names());
    }

    @Test
    void aCrowdDoesNotDisplaceAnUrgentClient() throws Exception {
        EmbeddedChannel job = from("a");
        handshakes.onAdmitted(job, certificate(INIT_CA, "CN=job", 1));
        job.close();
        X509Certificate lasting = certificate(INIT_CA, "CN=node", 365);
        for (int i = 0; i < 2 * ClientHandshakes.MAX_USES; i++) {
            now = now.plusSeconds(1);
            handshakes.onAdmitted(from("node" + i), lasting);
        }
        assertEquals(ClientHandshakes.MAX_USES, names().size());
        assertTrue(names().contains("job"));
    }

    @Test
    void aFullTableNoticesARenewal() throws Exception {
        X509Certificate old = certificate(INIT_CA, "CN=job", 1);
        handshakes.onAdmitted(from("connected"), old);
        EmbeddedChannel other = from("other");
        handshakes.onAdmitted(other, certificate(INIT_CA, "CN=other", 1));
        other.close();
        for (int i = 2; i < ClientHandshakes.MAX_USES; i++) {
            EmbeddedChannel pod = from("pod" + i);
            handshakes.onAdmitted(pod, old);
            pod.close();
        }
        handshakes.onAdmitted(from("renewed"), certificate(INIT_CA, "CN=job", 365));
        assertEquals(List.of("connected", "other", "renewed"),
                handshakes.uses().stream().map(ClientHandshakes.Use::address).sorted().toList());
    }

    @Test
    void aBurstIsNoWarningAndTheAddressesAreBounded() {
        failFromManyAddresses();
        assertEquals(List.of(), handshakes.lastingFailures());
        now = now.plusSeconds(60);
        handshakes.onFailed(from("host199"), new CertificateException("bad"));
        failFromManyAddresses();
        int count = handshakes.lastingFailures().size();
        assertTrue(count > 0 && count <= ClientHandshakes.MAX_FAILING_ADDRESSES, "" + count);
    }

    @Test
    void namesAndReasonsAreShortAndPrintable() throws Exception {
        String hostile = "a\u001b[2J\nb\u202e" + "c".repeat(1_000);
        handshakes.onAdmitted(from("a"), certificate(INIT_CA, "CN=\"" + hostile + "\"", 1));
        for (int i = 0; i < 3; i++) {
            now = now.plusSeconds(60);
            handshakes.onFailed(from("a"), new CertificateException(hostile));
        }
        String shown = "a?[2J?b?" + "c".repeat(ClientHandshakes.MAX_TEXT_LENGTH - 8);
        assertEquals(List.of(shown), names());
        assertEquals(shown, handshakes.lastingFailures().getFirst().reason());
    }

    private void failFromManyAddresses() {
        for (int i = 0; i < 600; i++) {
            handshakes.onFailed(from("host" + i / 3), new CertificateException("bad"));
        }
    }

    private List<String> names() {
        return handshakes.uses().stream().map(ClientHandshakes.Use::name).toList();
    }

    private Instant inDays(int days) {
        return now.plus(Duration.ofDays(days));
    }

    private X509Certificate certificate(String issuer, String subject, int days)
            throws GeneralSecurityException, IOException {
        return CertificateAuthority.create(new X500Principal(issuer), inDays(3_650))
                .sign(new X500Principal(subject), CertificateAuthority.newKeys().getPublic(),
                        List.of(), inDays(days));
    }

    private static EmbeddedChannel from(String host) {
        return new EmbeddedChannel() {
            @Override
            protected SocketAddress remoteAddress0() {
                return InetSocketAddress.createUnresolved(host, 1);
            }
        };
    }

    private EmbeddedChannel accept(TlsProvider provider) throws IOException {
        EmbeddedChannel server = from("a");
        var context = TlsContext.forServer(authority.settings("server"), provider);
        new TlsPort(context, true, false, false)
                .secure(server, "client", List.of(), () -> { }, handshakes);
        server.pipeline().addLast(new IgnoreErrors());
        return server;
    }

    private void handshake(TlsProvider provider, TlsSettings caller, String host)
            throws IOException {
        EmbeddedChannel server = accept(provider);
        var client = new EmbeddedChannel(
                TlsContext.forClient(caller).connect(host, 1), new IgnoreErrors());
        while (!client.outboundMessages().isEmpty() && server.isOpen()) {
            pass(client, server);
            pass(server, client);
        }
        client.finishAndReleaseAll();
        server.finishAndReleaseAll();
    }

    private static void pass(EmbeddedChannel from, EmbeddedChannel to) {
        while (to.isOpen() && from.readOutbound() instanceof ByteBuf bytes) {
            to.writeInbound(bytes);
        }
    }

    private static final class IgnoreErrors extends ChannelInboundHandlerAdapter {

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            // The tests read the recorded failures instead.
        }
    }
}
