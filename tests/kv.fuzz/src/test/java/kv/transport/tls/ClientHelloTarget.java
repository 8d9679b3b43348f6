package kv.transport.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import kv.fuzz.rig.Bytes;
import kv.fuzz.rig.Target;
import kv.fuzz.rig.Wire;
import kv.transport.tls.file.BadTlsFile;
import kv.transport.tls.file.OwnCertificate;

/// The first bytes of a connection to a port with Java's TLS. If Java accepts a valid hello in one
/// record, [ClientHello] must have read the same offer from it. No buffer may leak.
public final class ClientHelloTarget implements Target {

    private static final List<String> PROTOCOLS = List.of("h2", "http/1.1");
    private static final int HANDSHAKE_RECORD = 22;
    private static final int RECORD_HEADER_BYTES = 5;
    private static final int MESSAGE_HEADER_BYTES = 4;
    private static final int SESSION_ID_OFFSET = 43;
    /// The first byte of all cipher suites of TLS 1.3.
    private static final int TLS_13_SUITES = 0x13;

    private final TlsContext context;

    /// Stands in for the detector of protocols, which closes the connection after any exception.
    private static final class RefusalFilter extends ChannelInboundHandlerAdapter {
        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable failure) {
            if (!(failure.getCause() instanceof SSLException)) {
                ctx.fireExceptionCaught(failure);
            }
            ctx.close();
        }
    }

    public ClientHelloTarget(Path folder) throws BadTlsFile, IOException {
        context = TlsContext.forServer(TlsSettings.selfSigned(
                OwnCertificate.files("--auto-tls", folder, List.of("a.invalid"), 1),
                TlsProtocols.STANDARD), TlsProvider.JAVA);
    }

    @Override
    public boolean accepts(byte[] input) {
        ByteBuf bytes = Unpooled.wrappedBuffer(Bytes.afterMode(input));
        var hello = new ClientHello(bytes);
        boolean offersTls13 = hello.offersTls13();
        boolean needsHybrid = hello.needsHybridKeyExchange();
        assertEquals(0, bytes.readerIndex(), "consumed bytes");

        byte[] response = respond(input);
        if (response.length == 0 || response[0] != HANDSHAKE_RECORD) {
            return false;
        }
        if (beginsWithWholeMessage(bytes) && hasValidExtensions(bytes)) {
            int suite = response[SESSION_ID_OFFSET + 1 + response[SESSION_ID_OFFSET]];
            assertEquals(suite == TLS_13_SUITES, offersTls13, "whether TLS 1.3 is offered");
            assertFalse(offersTls13 && needsHybrid, "Java has found a key exchange");
        }
        return true;
    }

    private byte[] respond(byte[] input) {
        try (var wire = new Wire()) {
            new TlsPort(context, false, false, false).secure(wire.channel(), PROTOCOLS, () -> { });
            wire.channel().pipeline().addLast(new RefusalFilter());
            wire.send(input);
            return wire.receivedBytes();
        }
    }

    private static boolean beginsWithWholeMessage(ByteBuf bytes) {
        return bytes.getByte(0) == HANDSHAKE_RECORD
                && bytes.getUnsignedShort(RECORD_HEADER_BYTES - Short.BYTES)
                == MESSAGE_HEADER_BYTES + bytes.getUnsignedMedium(RECORD_HEADER_BYTES + 1);
    }

    /// Java also accepts a repeated extension, and one that ends after the list of extensions.
    /// RFC 8446 §4.2 allows neither, so it does not matter which TLS library gets such a hello.
    private static boolean hasValidExtensions(ByteBuf bytes) {
        try {
            ByteBuf hello = bytes.slice().skipBytes(SESSION_ID_OFFSET);
            hello.skipBytes(hello.readUnsignedByte()); // session id
            hello.skipBytes(hello.readUnsignedShort()); // cipher suites
            hello.skipBytes(hello.readUnsignedByte()); // compression methods
            ByteBuf extensions = hello.readSlice(hello.readUnsignedShort());
            Set<Integer> types = new HashSet<>();
            while (extensions.isReadable()) {
                if (!types.add(extensions.readUnsignedShort())) {
                    return false;
                }
                extensions.skipBytes(extensions.readUnsignedShort());
            }
            return true;
        } catch (IndexOutOfBoundsException e) {
            return false;
        }
    }

    @Override
    public List<byte[]> seeds() throws IOException {
        return List.of(Bytes.withMode(0, hello("TLSv1.3", "x25519")),
                Bytes.withMode(7, hello("TLSv1.3", "secp256r1", "secp521r1")),
                Bytes.withMode(0, hello("TLSv1.2", "x25519", "secp256r1", "secp521r1")),
                Bytes.withMode(0, withTwoListsOfVersions(hello("TLSv1.3", "x25519"))));
    }

    /// Changes the type of the extension `status_request` to that of `supported_versions`.
    private static byte[] withTwoListsOfVersions(byte[] hello) {
        HexFormat hex = HexFormat.of();
        return hex.parseHex(
                hex.formatHex(hello).replace("000500050100000000", "002b00050100000000"));
    }

    private byte[] hello(String version, String... groups) throws IOException {
        SSLEngine client = context.current().createSSLEngine("a.invalid", 1);
        client.setUseClientMode(true);
        SSLParameters offer = client.getSSLParameters();
        offer.setProtocols(new String[] {version});
        offer.setNamedGroups(groups);
        offer.setApplicationProtocols(PROTOCOLS.toArray(String[]::new));
        client.setSSLParameters(offer);
        ByteBuffer record = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
        client.wrap(ByteBuffer.allocate(0), record);
        return Arrays.copyOf(record.array(), record.position());
    }

    @Override
    public void close() {
        context.stopReloading();
    }
}
