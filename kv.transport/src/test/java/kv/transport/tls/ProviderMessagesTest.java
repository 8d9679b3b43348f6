package kv.transport.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import javax.net.ssl.SSLParameters;
import kv.testing.Polling;
import kv.transport.tls.file.TestAuthority;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests when the log names `--tls-provider`, and that the advised value admits the client.
@EnabledIf("kv.transport.tls.MemberCall#hasLibrary")
class ProviderMessagesTest {

    private static final String ADMITTED = "admitted";

    private final Logger log = Logger.getLogger(TlsContext.class.getPackageName());
    private final List<String> messages = new CopyOnWriteArrayList<>();
    private final Thread testThread = Thread.currentThread();
    private final Handler recorder = new StreamHandler() {
        @Override
        public void publish(LogRecord record) {
            if (Thread.currentThread() == testThread) {
                messages.add(record.getMessage());
            }
        }
    };

    @TempDir
    private Path directory;
    private TestAuthority authority;

    @BeforeEach
    void certify() throws IOException {
        authority = new TestAuthority(directory);
        authority.issue("server", "server", "store");
        authority.issue("client", "client");
        log.addHandler(recorder);
    }

    @AfterEach
    void stopRecording() {
        log.removeHandler(recorder);
    }

    @ParameterizedTest
    @CsvSource({"EdDSA, 255", "EC, 521"})
    void namesTheFlagForAnUnsupportedKey(String algorithm, int bits)
            throws IOException, GeneralSecurityException {
        assertFalse(client().isRefusedByBoringSsl());
        issue("client", algorithm, bits);
        assertTrue(client().isRefusedByBoringSsl());

        String refusal = handshake(client().connect("store", 1), TlsProvider.BORINGSSL);
        assertTrue(refusal.endsWith("set --tls-provider=auto"), refusal);
        assertEquals(ADMITTED, handshake(client().connect("store", 1), TlsProvider.AUTO));
    }

    @Test
    void namesTheFlagForAnUnsupportedKeyExchange() throws IOException {
        String refusal = handshake(offering("x448"), TlsProvider.BORINGSSL);
        assertTrue(refusal.endsWith("needs --tls-provider=java"), refusal);
        assertEquals(ADMITTED, handshake(offering("x448"), TlsProvider.JAVA));
        assertEquals(ADMITTED, handshake(offering("x448"), TlsProvider.AUTO));
    }

    @Test
    void doesNotBlameTheFlagForOtherRefusals() throws IOException {
        assertRefusedWithoutHint(client().connect("other-host", 1), TlsProvider.BORINGSSL);
        TlsContext anonymous = TlsContext.forMember(authority.strangerSettings());
        assertRefusedWithoutHint(
                anonymous.connectNatively("store", 1).orElseThrow(), TlsProvider.AUTO);
        authority.revoke(authority.issue("client", "client"));
        assertRefusedWithoutHint(client().connect("store", 1), TlsProvider.BORINGSSL);
    }

    /// curl with OpenSSL 3.0 sends this alert if `--cacert` is missing.
    @Test
    void doesNotBlameTheFlagForAnUnencryptedAlert() throws IOException {
        var client = new EmbeddedChannel(client().connect("store", 1), new IgnoreErrors());
        byte[] unknownCaAlert = {21, 3, 3, 0, 2, 2, 48};
        client.outboundMessages().add(Unpooled.wrappedBuffer(unknownCaAlert));
        String refusal = handshake(client, TlsProvider.BORINGSSL);
        assertTrue(refusal.endsWith("may not trust this member's CA"), refusal);
    }

    @Test
    void aReloadDoesNotRepeatTheWarningOfAFallback() throws IOException, GeneralSecurityException {
        issue("server", "EdDSA", 255);
        var server = TlsContext.forServer(authority.settings("server"), TlsProvider.BORINGSSL);
        BooleanSupplier reloaded = server.outdated();
        issue("server", "EdDSA", 255);
        Polling.await(reloaded::getAsBoolean);

        assertFalse(server.canUseBoringSsl());
        assertEquals(1, messages.stream().filter(text -> text.contains("--tls-provider")).count());
    }

    private void assertRefusedWithoutHint(SslHandler caller, TlsProvider provider)
            throws IOException {
        String refusal = handshake(caller, provider);
        assertTrue(refusal.startsWith("rejected") && !refusal.contains("--tls-provider"), refusal);
    }

    private void issue(String file, String algorithm, int bits)
            throws IOException, GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(bits);
        authority.issue(file, generator.generateKeyPair());
    }

    private TlsContext client() throws IOException {
        return TlsContext.forClient(authority.settings("client"));
    }

    private SslHandler offering(String group) throws IOException {
        SslHandler handler = client().connect("store", 1);
        SSLParameters parameters = handler.engine().getSSLParameters();
        parameters.setNamedGroups(new String[] {group});
        handler.engine().setSSLParameters(parameters);
        return handler;
    }

    /// Returns [#ADMITTED], or what the server has logged.
    private String handshake(SslHandler caller, TlsProvider provider) throws IOException {
        return handshake(new EmbeddedChannel(caller, new IgnoreErrors()), provider);
    }

    private String handshake(EmbeddedChannel client, TlsProvider provider) throws IOException {
        var server = new EmbeddedChannel();
        var context = TlsContext.forServer(authority.settings("server"), provider);
        new TlsPort(context, true, false, false).secure(server, List.of(), () -> { });
        server.pipeline().addLast(new IgnoreErrors());
        messages.clear();
        while (!client.outboundMessages().isEmpty() && server.isOpen()) {
            pass(client, server);
            pass(server, client);
        }
        boolean admitted = TlsConnections.commonName(server).isPresent();
        client.finishAndReleaseAll();
        server.finishAndReleaseAll();
        return admitted ? ADMITTED : String.join("\n", messages);
    }

    private static void pass(EmbeddedChannel from, EmbeddedChannel to) {
        while (to.isOpen() && from.readOutbound() instanceof ByteBuf bytes) {
            to.writeInbound(bytes);
        }
    }

    private static final class IgnoreErrors extends ChannelInboundHandlerAdapter {

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            // The tests read the server's log instead.
        }
    }
}
