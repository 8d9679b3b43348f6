package kv.transport.tls;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/// Reads what a client offers in its first TLS record (RFC 8446 §4.1.2). It is used only to select
/// the TLS library, which then parses the record itself.
///
/// @param bytes the first bytes of a connection, which may be anything; they are not consumed
record ClientHello(ByteBuf bytes) {

    /// The size of the fixed start of a ClientHello: the headers of the record and of the message,
    /// the legacy version and the random number.
    private static final int FIXED_BYTES = 5 + 4 + 2 + 32;
    private static final int SUPPORTED_GROUPS = 10;
    private static final int SUPPORTED_VERSIONS = 43;
    private static final int TLS_13 = 0x0304;
    private static final int X25519_MLKEM768 = 0x11EC;
    /// The key exchange groups of Java's TLS: P-256, P-384, P-521, X25519, X448, and five of finite
    /// fields.
    private static final Set<Integer> JAVA_GROUPS =
            Set.of(23, 24, 25, 29, 30, 256, 257, 258, 259, 260);

    boolean contains(String text) {
        return ByteBufUtil.indexOf(
                Unpooled.wrappedBuffer(text.getBytes(StandardCharsets.US_ASCII)), bytes) >= 0;
    }

    /// Whether the client offers TLS 1.3. False also if the hello is malformed, or continues in
    /// another record.
    boolean offersTls13() {
        return extensionValues(SUPPORTED_VERSIONS, Byte.BYTES).contains(TLS_13);
    }

    /// Whether the client offers the post-quantum key exchange, and none that Java's TLS has.
    boolean needsHybridKeyExchange() {
        Set<Integer> groups = extensionValues(SUPPORTED_GROUPS, Short.BYTES);
        return groups.contains(X25519_MLKEM768) && Collections.disjoint(groups, JAVA_GROUPS);
    }

    /// The 16-bit values that an extension of the hello lists after its length field; empty if they
    /// cannot be read.
    private Set<Integer> extensionValues(int extension, int lengthBytes) {
        try {
            ByteBuf hello = bytes.slice().skipBytes(FIXED_BYTES);
            hello.skipBytes(hello.readUnsignedByte()); // session id
            hello.skipBytes(hello.readUnsignedShort()); // cipher suites
            hello.skipBytes(hello.readUnsignedByte()); // compression methods
            ByteBuf extensions = hello.readSlice(hello.readUnsignedShort());
            while (extensions.isReadable()) {
                int type = extensions.readUnsignedShort();
                ByteBuf content = extensions.readSlice(extensions.readUnsignedShort());
                if (type == extension) {
                    return numbers(content.skipBytes(lengthBytes));
                }
            }
            return Set.of();
        } catch (IndexOutOfBoundsException e) {
            return Set.of();
        }
    }

    private static Set<Integer> numbers(ByteBuf list) {
        Set<Integer> numbers = new HashSet<>();
        while (list.isReadable()) {
            numbers.add(list.readUnsignedShort());
        }
        return numbers;
    }
}
