package kv.transport.tls;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.OpenSslContextOption;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import kv.transport.tls.file.TestAuthority;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests which client gets which key exchange, as the manual describes. The group is read
/// from the ServerHello.
@EnabledIf("kv.transport.tls.MemberCall#hasLibrary")
class KeyExchangeTest {

    private static final String HYBRID = "X25519MLKEM768";
    private static final String REFUSED = "refused";
    private static final Map<Integer, String> GROUPS =
            Map.of(0x11EC, HYBRID, 29, "X25519", 23, "P-256", 25, "P-521");
    private static final int KEY_SHARE = 51;

    @TempDir
    private Path directory;
    private TestAuthority authority;

    @BeforeEach
    void certify() throws IOException {
        authority = new TestAuthority(directory);
        authority.issue("server", "server", "store");
        authority.issue("client", "client");
    }

    @ParameterizedTest
    @CsvSource({
        "AUTO, false, X25519MLKEM768 X25519, X25519MLKEM768",
        "AUTO, true, X25519MLKEM768, X25519MLKEM768",
        "AUTO, true, X25519MLKEM768 X25519, X25519",
        "AUTO, true, X25519MLKEM768 P-521, P-521",
        "BORINGSSL, true, X25519MLKEM768 X25519, X25519MLKEM768",
        "BORINGSSL, true, P-256, P-256",
        "JAVA, false, X25519MLKEM768 X25519, X25519",
        "JAVA, true, X25519MLKEM768, refused"})
    void followsTheOfferAndTheProvider(TlsProvider provider, boolean asksClients, String offer,
            String expected) throws IOException {
        assertEquals(expected, exchange(client(keys(authority), offer), provider, asksClients));
    }

    @Test
    void isTheHybridBetweenMembers() throws IOException {
        SslHandler member = TlsContext.forMember(authority.settings("client"))
                .connectNatively("store", 1).orElseThrow();
        assertEquals(HYBRID, exchange(member, TlsProvider.AUTO, true));
    }

    @Test
    void isClassicForOtherClientsOfKvd() throws IOException {
        SslHandler shell = TlsContext.forClient(authority.settings("client")).connect("store", 1);
        assertEquals("X25519", exchange(shell, TlsProvider.BORINGSSL, true));
    }

    @Test
    void theHybridAdmitsNoFurtherClient() throws IOException {
        var stranger = new TestAuthority(Files.createDirectory(directory.resolve("stranger")));
        stranger.issue("client", "client");
        authority.revoke(authority.issue("client", "client"));
        for (FixedKeySelector keys
                : new FixedKeySelector[] {null, keys(stranger), keys(authority)}) {
            assertEquals(REFUSED, exchange(client(keys, HYBRID), TlsProvider.AUTO, true));
        }
    }

    @Test
    void readsTheOfferOfAnyBytes() throws IOException {
        var channel = new EmbeddedChannel(client(null, HYBRID));
        ByteBuf hello = channel.readOutbound();
        byte[] whole = ByteBufUtil.getBytes(hello);
        var random = new Random(1);
        for (int at = 0; at < whole.length; at++) {
            assertEquals(at + 1 == whole.length,
                    new ClientHello(hello.slice(0, at + 1)).needsHybridKeyExchange());
            assertDoesNotThrow(
                    new ClientHello(hello.setByte(at, random.nextInt()))::needsHybridKeyExchange);
            hello.setByte(at, whole[at]);
        }
        hello.release();
        channel.finishAndReleaseAll();
    }

    private static FixedKeySelector keys(TestAuthority issuer) throws IOException {
        var files = new TlsFiles(issuer.settings("client"));
        files.close();
        return new FixedKeySelector(files.latest().content().identity().orElseThrow());
    }

    private static SslHandler client(FixedKeySelector keys, String offer) throws IOException {
        return SslContextBuilder.forClient().sslProvider(SslProvider.OPENSSL).keyManager(keys)
                .trustManager(new TrustAll()).endpointIdentificationAlgorithm(null)
                .option(OpenSslContextOption.GROUPS, offer.split(" ")).build()
                .newHandler(ByteBufAllocator.DEFAULT);
    }

    /// Makes a whole handshake, and returns its group.
    private String exchange(SslHandler caller, TlsProvider provider, boolean asksClients)
            throws IOException {
        var refused = new AtomicBoolean();
        var client = new EmbeddedChannel(caller);
        var server = new EmbeddedChannel();
        new TlsPort(TlsContext.forServer(authority.settings("server"), provider), asksClients,
                false, false).secure(server, List.of(), () -> refused.set(true));
        try {
            pass(client, server);
            String group = group((ByteBuf) server.outboundMessages().peek());
            while (!server.outboundMessages().isEmpty()) {
                pass(server, client);
                pass(client, server);
            }
            assertTrue(server.pipeline().get(SslHandler.class).handshakeFuture().isSuccess());
            return group;
        } catch (DecoderException e) {
            assertTrue(refused.get(), e::toString);
            return REFUSED;
        } finally {
            client.finishAndReleaseAll();
            server.finishAndReleaseAll();
        }
    }

    private static void pass(EmbeddedChannel from, EmbeddedChannel to) {
        while (from.readOutbound() instanceof ByteBuf bytes) {
            to.writeInbound(bytes);
        }
    }

    private static String group(ByteBuf serverHello) {
        ByteBuf in = serverHello.slice().skipBytes(5 + 4 + 2 + 32);
        in.skipBytes(in.readUnsignedByte() + 2 + 1 + 2); // session, suite, compression, length
        while (in.readUnsignedShort() != KEY_SHARE) {
            in.skipBytes(in.readUnsignedShort());
        }
        return GROUPS.get(in.skipBytes(2).readUnsignedShort());
    }
}
