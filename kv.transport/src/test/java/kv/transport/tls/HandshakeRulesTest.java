package kv.transport.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import kv.transport.TestPort;
import kv.transport.tls.file.TestAuthority;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/// What a port offers in a handshake, and how it logs refusals.
@Timeout(60)
@ParameterizedClass
@EnumSource(value = TlsProvider.class, names = {"JAVA", "BORINGSSL"})
class HandshakeRulesTest {

    private static final int CERTIFICATE_REQUEST = 13;
    /// The codes of ECDSA, EdDSA, RSA-PSS and RSA with SHA-256 or better (RFC 8446 §4.2.3).
    private static final String SIGNATURES =
            "0403050306030807080408050806040105010601" + "08080809080a080b";

    @Parameter
    private TlsProvider provider;
    private TestAuthority authority;

    @BeforeEach
    void certify(@TempDir Path directory) throws IOException {
        authority = new TestAuthority(directory);
        authority.issue("server", "server", "127.0.0.1");
        authority.issue("stranger", "stranger", "elsewhere");
    }

    private TlsContext context(String name, Set<String> hosts, TlsProtocols protocols)
            throws IOException {
        TlsSettings all = authority.settings(name);
        return new TlsContext(new TlsSettings(all.certificate(), all.key(), all.authorities(),
                Optional.empty(), Set.of(), hosts, false, protocols), name.equals("server"),
                InstantSource.system(), provider);
    }

    /// Uses TLS 1.2, because TLS 1.3 has no weak signatures, and encrypts the certificate request.
    @Test
    void asksAClientWithTls12ForAStrongSignature() throws IOException {
        var client = new EmbeddedChannel(context("stranger", Set.of(),
                TlsProtocols.of("", "TLS1.2", List.of())).connect("127.0.0.1", 1));
        var server = new EmbeddedChannel();
        new TlsPort(context("server", Set.of(), TlsProtocols.STANDARD), true, false, false)
                .secure(server, List.of(), () -> { });
        server.writeInbound(sent(client));
        ByteBuf request = message(sent(server), CERTIFICATE_REQUEST);
        request.skipBytes(request.readUnsignedByte()); // the types of certificates
        assertEquals(SIGNATURES,
                ByteBufUtil.hexDump(request.readSlice(request.readUnsignedShort())));
        client.finishAndReleaseAll();
        server.finishAndReleaseAll();
    }

    /// Guards [JavaTls#RECORD_BYTES], because another version of Java may pad records differently.
    @Test
    void agreesOnRecordsThatTakeWhatTheHandlerPassesToJava() throws IOException {
        SslHandler tls =
                context("stranger", Set.of(), TlsProtocols.STANDARD).connect("127.0.0.1", 1);
        var client = new EmbeddedChannel(tls);
        var server = new EmbeddedChannel();
        new TlsPort(context("server", Set.of(), TlsProtocols.STANDARD), true, false, false)
                .secure(server, List.of(), () -> { });
        server.writeInbound(sent(client));
        client.writeInbound(sent(server));
        assertEquals(JavaTls.RECORD_BYTES, tls.engine()
                .wrap(ByteBuffer.allocate(1 << 16), ByteBuffer.allocate(1 << 16)).bytesConsumed());
        client.finishAndReleaseAll();
        server.finishAndReleaseAll();
    }

    private static ByteBuf sent(EmbeddedChannel channel) {
        ByteBuf all = Unpooled.buffer();
        for (ByteBuf part = channel.readOutbound(); part != null; part = channel.readOutbound()) {
            all.writeBytes(part);
            part.release();
        }
        return all;
    }

    private static ByteBuf message(ByteBuf records, int type) {
        ByteBuf messages = Unpooled.buffer();
        while (records.isReadable()) {
            messages.writeBytes(records, records.skipBytes(3).readUnsignedShort());
        }
        while (messages.readByte() != type) {
            messages.skipBytes(messages.readUnsignedMedium());
        }
        return messages.readSlice(messages.readUnsignedMedium());
    }

    @Test
    void logsAHostThatIsNotAllowedOnceInEtcdsWords() throws IOException {
        List<String> lines = new CopyOnWriteArrayList<>();
        Logger log = Logger.getLogger(HandshakeCheck.class.getName());
        log.setFilter(record ->
                !record.getMessage().contains("CN=stranger") || lines.add(record.getMessage()));
        TlsContext client = context("stranger", Set.of(), TlsProtocols.STANDARD);
        try (TestPort port = MemberCall.port(new TlsPort(
                context("server", Set.of("member"), TlsProtocols.STANDARD), true, false, false))) {
            for (int i = 0; i < 4; i++) {
                assertThrows(CompletionException.class,
                        MemberCall.ask(port, client, "127.0.0.1")::join);
            }
        } finally {
            log.setFilter(null);
        }
        assertEquals(1, lines.size(), lines.toString());
        assertTrue(lines.getFirst().endsWith("client certificate authentication failed: it has none"
                + " of the allowed hosts [member] (Subject Alternative Name)"), lines.getFirst());
    }
}
